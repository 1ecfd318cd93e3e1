package dev.eoslint.analyzer.dialect.effect.script;

import dev.eoslint.analyzer.engine.query.ArgumentOrigins;
import dev.eoslint.analyzer.engine.query.LocalDeclarations;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeParts;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.symbols.ConstantTexts;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the constants that name or spell the script in an argument. It goes by declarations, since
 * a script is set up once, and often through a stream or a digest that the interpreter cannot
 * follow.
 */
final class ScriptSources {
  private static final int MOST_STEPS = 200;
  private static final String SCRIPT_TYPE = "RedisScript";
  private static final Set<String> SETTERS =
      Set.of("setLocation", "setScriptSource", "setScriptText");

  private final LocalDeclarations locals = new LocalDeclarations();
  private final Set<Site> seen = new HashSet<>();
  private final Set<String> found = new TreeSet<>();

  private ScriptSources() {}

  /** Returns the text or the file name of the script, if only one flows into the argument. */
  static Optional<String> of(Invocation call, int index) {
    ScriptSources search = new ScriptSources();
    ArgumentOrigins origins = new ArgumentOrigins(call.frame());
    Syntax.argumentsAt(call.site(), call.frame())
        .skip(index)
        .findFirst()
        .flatMap(argument -> origins.at(argument.site()))
        .map(origins::of)
        .ifPresent(all -> all.forEach(code -> search.visit(code.expression(), code.in().owner())));
    return search.found.stream()
        .findFirst()
        .filter(any -> search.found.size() == 1 && search.seen.size() < MOST_STEPS);
  }

  private void visit(Expression code, TypeSymbol in) {
    if (seen.size() >= MOST_STEPS || !seen.add(code.site())) {
      return;
    }
    Optional<Variable> local = localOf(code, in);
    if (local.isPresent()) {
      visit(local.get(), in, use -> localOf(use, in).equals(local));
    } else if (ConstantTexts.of(code, in).filter(ScriptSources::isScript).isPresent()) {
      found.add(ConstantTexts.of(code, in).orElseThrow());
    } else if (code.lastName().isPresent()) {
      fieldOf(code, in)
          .ifPresent(
              field ->
                  visit(
                      field.declaration(),
                      field.owner(),
                      use -> fieldOf(use, field.owner()).equals(Optional.of(field))));
    } else if (code instanceof Expression.Creation made) {
      made.arguments().forEach(part -> visit(part, in));
    } else {
      TreeParts.of(code).forEach(part -> visit(part, in));
      if (code instanceof Expression.Call call) {
        call.scope()
            .map(scope -> typeOf(scope, in))
            .orElse(Optional.of(in))
            .ifPresent(
                type ->
                    type.methods(call.name(), call.arguments().size()).forEach(this::visitResults));
      }
    }
  }

  private void visit(Variable variable, TypeSymbol in, Predicate<Expression> namesIt) {
    List<Expression> values =
        Stream.concat(
                variable.initialiser().stream(),
                TreeWalk.findMentioning(variable.name(), Expression.class, in.declaration())
                    .flatMap(code -> givenBy(code, namesIt)))
            .toList();
    values.forEach(value -> visit(value, in));
    textsOf(variable, "Value", in).filter(ScriptSources::isScript).forEach(found::add);
    // A field that only takes a parameter of its constructor is injected too.
    if (found.isEmpty()
        && isInjectable(variable, in)
        && values.stream().allMatch(Expression.Name.class::isInstance)) {
      beanFor(variable, in).ifPresent(this::visitResults);
    }
  }

  private void visitResults(MethodSymbol method) {
    TreeWalk.find(Statement.Return.class, method.declaration())
        .forEach(exit -> exit.value().ifPresent(value -> visit(value, method.owner())));
  }

  private static Stream<Expression> givenBy(Expression code, Predicate<Expression> namesIt) {
    if (code instanceof Expression.Assignment assignment && namesIt.test(assignment.target())) {
      return Stream.of(assignment.value());
    }
    return code instanceof Expression.Call call
            && SETTERS.contains(call.name())
            && call.scope().filter(namesIt).isPresent()
        ? call.arguments().stream()
        : Stream.empty();
  }

  private static boolean isInjectable(Variable variable, TypeSymbol in) {
    return variable.type().simpleName().endsWith(SCRIPT_TYPE)
        && (in.declaration().fields().contains(variable)
            || in.declaration().methods().stream()
                .anyMatch(
                    method ->
                        method.isConstructor()
                            && !method.isGenerated()
                            && method.parameters().contains(variable)));
  }

  /** Spring takes the only bean of the type, or else the one that has the name. */
  private static Optional<MethodSymbol> beanFor(Variable variable, TypeSymbol in) {
    String name = textsOf(variable, "Qualifier", in).findFirst().orElse(variable.name());
    List<MethodSymbol> all =
        in.project().filesContaining(SCRIPT_TYPE).stream()
            .flatMap(file -> in.project().typesIn(file).stream())
            .flatMap(
                type ->
                    type.declaredMethods(
                        method ->
                            method.hasAnnotation("Bean")
                                && method.returnType().simpleName().endsWith(SCRIPT_TYPE)))
            .toList();
    List<MethodSymbol> chosen =
        all.size() == 1 ? all : all.stream().filter(bean -> nameOf(bean).equals(name)).toList();
    return chosen.stream().findFirst().filter(any -> chosen.size() == 1);
  }

  private static String nameOf(MethodSymbol bean) {
    return bean.declaration().annotations().stream()
        .filter(annotation -> annotation.simpleName().equals("Bean"))
        .flatMap(annotation -> ConstantTexts.in(annotation, bean.owner(), "value", "name").stream())
        .findFirst()
        .orElse(bean.declaration().name());
  }

  private static Stream<String> textsOf(Variable variable, String annotation, TypeSymbol in) {
    return variable.annotations().stream()
        .filter(each -> each.simpleName().equals(annotation))
        .flatMap(each -> ConstantTexts.in(each, in, "value").stream());
  }

  private static boolean isScript(String text) {
    return LuaScript.isOne(text) || FileKind.LUA.isOf(text);
  }

  private Optional<Variable> localOf(Expression code, TypeSymbol in) {
    return code instanceof Expression.Name name ? locals.of(name, in) : Optional.empty();
  }

  private Optional<TypeSymbol.FieldSymbol> fieldOf(Expression code, TypeSymbol in) {
    return code instanceof Expression.Select select
        ? typeOf(select.scope(), in).flatMap(type -> type.field(select.name()))
        : code.simpleName().filter(any -> localOf(code, in).isEmpty()).flatMap(in::fieldInScope);
  }

  private Optional<TypeSymbol> typeOf(Expression scope, TypeSymbol in) {
    return scope instanceof Expression.This
        ? Optional.of(in)
        : fieldOf(scope, in)
            .map(TypeSymbol.FieldSymbol::type)
            .or(() -> scope.dottedName().flatMap(in::resolveName))
            .flatMap(JavaType::symbol);
  }
}
