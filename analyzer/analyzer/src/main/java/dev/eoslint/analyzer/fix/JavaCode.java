package dev.eoslint.analyzer.fix;

import dev.eoslint.analyzer.frontend.java.parse.JavaFileParser;
import dev.eoslint.analyzer.frontend.java.parse.ParsedJava;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.JavaFile;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.SourceText;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A parsed Java file, searchable by place. */
final class JavaCode {

  private final EditableText text;
  private final JavaFile file;
  private final JavaProject project;
  private final List<Statement> statements = new ArrayList<>();
  private final List<Expression> expressions = new ArrayList<>();
  private final List<TypeDeclaration> types = new ArrayList<>();

  private JavaCode(SourceText source, JavaFile file, JavaProject project) {
    this.project = project;
    this.text = new EditableText(source);
    this.file = file;
    TreeWalk walk = new TreeWalk(statements::add, expressions::add);
    file.types().forEach(walk::visit);
    file.types().forEach(this::addType);
    all(Expression.Creation.class).toList().forEach(it -> it.body().ifPresent(this::addType));
    statements(Statement.LocalType.class).forEach(local -> addType(local.declaration()));
  }

  static Optional<JavaCode> parse(SourceText source, JavaProject project) {
    ParsedJava parsed = new JavaFileParser().parse(source);
    return parsed.notices().isEmpty()
        ? Optional.of(new JavaCode(source, parsed.file(), project))
        : Optional.empty();
  }

  private void addType(TypeDeclaration type) {
    types.add(type);
    type.memberTypes().forEach(this::addType);
  }

  EditableText text() {
    return text;
  }

  List<JavaFile.Import> imports() {
    return file.imports();
  }

  /** Returns the expressions of a kind outside of annotations, each before its parts. */
  <T extends Expression> Stream<T> all(Class<T> kind) {
    return expressions.stream().filter(kind::isInstance).map(kind::cast);
  }

  /** Returns the statements of a kind, each before its parts. */
  <T extends Statement> Stream<T> statements(Class<T> kind) {
    return statements.stream().filter(kind::isInstance).map(kind::cast);
  }

  <T extends Expression> Optional<T> at(Site site, Class<T> kind) {
    return all(kind).filter(expression -> expression.site().equals(site)).findFirst();
  }

  /** Returns the innermost expression of a kind that contains {@code site}. */
  <T extends Expression> Optional<T> around(Site site, Class<T> kind) {
    return all(kind).filter(it -> it.site().contains(site)).reduce((outer, inner) -> inner);
  }

  Stream<Method> methods() {
    return types.stream()
        .flatMap(type -> type.methods().stream())
        .filter(method -> !method.isGenerated());
  }

  /** Returns the innermost method or constructor that contains {@code site}. */
  Optional<Method> methodAround(Site site) {
    return methods()
        .filter(method -> method.site().contains(site))
        .max(Comparator.comparing(Method::site));
  }

  /** Returns an expression of this file together with its class. */
  TypedExpression typed(Expression code) {
    TypeDeclaration around =
        file.types().stream()
            .filter(type -> type.site().contains(code.site()))
            .findFirst()
            .orElseThrow();
    return new TypedExpression(code, project.topLevel(file, around));
  }

  /** Returns all fields and local variables. */
  Stream<Variable> variables() {
    return Stream.concat(
        types.stream().flatMap(type -> type.fields().stream()),
        statements(Statement.LocalVariables.class).flatMap(locals -> locals.variables().stream()));
  }

  /** Returns the local variables that are in scope at {@code site}. */
  private Stream<Variable> localsAt(Site site) {
    Stream<Statement> inBlocks =
        statements(Statement.Block.class)
            .filter(block -> block.site().contains(site))
            .flatMap(block -> block.statements().stream());
    Stream<Statement> resources =
        statements(Statement.Try.class)
            .filter(attempt -> attempt.body().site().contains(site))
            .flatMap(attempt -> attempt.resources().stream());
    return Stream.concat(inBlocks, resources)
        .filter(statement -> text.end(statement.site()) <= text.start(site))
        .flatMap(statement -> statement.variables().stream());
  }

  /** Returns the locals, parameters and fields of this file that code at {@code site} can read. */
  List<Variable> variablesAt(Site site) {
    boolean isStatic = methodAround(site).filter(Method::isStatic).isPresent();
    Stream<Variable> lambdaParameters =
        all(Expression.Lambda.class)
            .filter(lambda -> lambda.site().contains(site))
            .flatMap(lambda -> lambda.parameters().stream());
    Stream<Variable> parameters =
        methods()
            .filter(method -> method.site().contains(site))
            .flatMap(method -> method.parameters().stream());
    Map<String, Variable> visible = new LinkedHashMap<>();
    Stream.of(localsAt(site), lambdaParameters, parameters, fieldsAt(site, isStatic))
        .flatMap(Function.identity())
        .forEach(variable -> visible.putIfAbsent(variable.name(), variable));
    return List.copyOf(visible.values());
  }

  private Stream<Variable> fieldsAt(Site site, boolean inStaticMethod) {
    List<Variable> fields = new ArrayList<>();
    boolean onlyStatic = inStaticMethod;
    for (TypeDeclaration type :
        types.stream()
            .filter(each -> each.site().contains(site))
            .sorted(Comparator.comparing(TypeDeclaration::site).reversed())
            .toList()) {
      fields.addAll(
          onlyStatic ? type.fields().stream().filter(Variable::isStatic).toList() : type.fields());
      onlyStatic |=
          type.modifiers().contains("static") || type.kind() != TypeDeclaration.Kind.CLASS;
    }
    return fields.stream();
  }

  /** Returns how often {@code identifier} stands in {@code site}, in comments too. */
  long mentions(String identifier, Site site) {
    return Pattern.compile("(?<![\\w$])" + Pattern.quote(identifier) + "(?![\\w$])")
        .matcher(text.at(site))
        .results()
        .count();
  }

  /** Returns the expressions that may name a variable. */
  Stream<Expression> uses(Variable variable) {
    return expressions.stream().filter(it -> typed(it).mayName(variable));
  }

  Site whole() {
    return text.source().site(0, text.content().length());
  }

  /** Appends {@code operation}, such as {@code " + 1"}, in parentheses where they are needed. */
  List<TextEdit> append(Expression operand, String operation) {
    boolean bindsWeaker =
        operand instanceof Expression.Conditional
            || operand instanceof Expression.Assignment
            || operand instanceof Expression.Switch
            || (operand instanceof Expression.Binary binary && !binary.operator().equals("+"));
    int end = text.end(operand.site());
    return bindsWeaker
        ? List.of(text.insert(text.start(operand.site()), "("), text.insert(end, ")" + operation))
        : List.of(text.insert(end, operation));
  }
}
