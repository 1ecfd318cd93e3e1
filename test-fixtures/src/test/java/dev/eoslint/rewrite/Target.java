package dev.eoslint.rewrite;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.BodyDeclaration;
import com.github.javaparser.ast.body.ClassOrInterfaceDeclaration;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.expr.LambdaExpr;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.TypePatternExpr;
import com.github.javaparser.ast.stmt.BlockStmt;
import com.github.javaparser.ast.stmt.CatchClause;
import com.github.javaparser.ast.stmt.ExpressionStmt;
import com.github.javaparser.ast.stmt.IfStmt;
import com.github.javaparser.ast.stmt.Statement;
import com.github.javaparser.ast.stmt.ThrowStmt;
import com.github.javaparser.ast.stmt.TryStmt;
import com.github.javaparser.ast.type.Type;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A statement in a method of a class, with what rewrites ask about it. */
record Target(
    Fixture fixture, JavaFile file, MethodDeclaration method, Node statement, List<Local> locals) {
  private static final Pattern UNCHECKED =
      Pattern.compile(
          "(Runtime|Illegal\\w+|Kafka|Wakeup|DataAccess|DuplicateKey|DataIntegrityViolation|RestClient|ProducerFenced)Exception");

  /** Returns the statements that can complete normally and declare nothing for later ones. */
  static Stream<Target> in(Fixture fixture) {
    return in(fixture, Target::fits);
  }

  static Stream<Target> in(Fixture fixture, Predicate<Statement> form) {
    return fixture.sources().stream()
        .flatMap(file ->
            file.unit().findAll(Statement.class, form).stream()
                .flatMap(statement -> of(fixture, file, statement).stream()));
  }

  private static Optional<Target> of(Fixture fixture, JavaFile file, Statement statement) {
    return Syntax.around(statement, BodyDeclaration.class).orElseThrow()
                instanceof MethodDeclaration method
            && method.getParentNode().orElseThrow() instanceof ClassOrInterfaceDeclaration type
            && !type.isInterface()
        ? Optional.of(new Target(fixture, file, method, statement, Local.of(statement, method)))
        : Optional.empty();
  }

  private static boolean fits(Statement statement) {
    if (!(statement.getParentNode().orElseThrow() instanceof BlockStmt)) {
      return false;
    } else if (statement instanceof IfStmt branch) {
      // A pattern variable can stay in scope after the statement.
      return !branch.hasElseBranch() && branch.findAll(TypePatternExpr.class).isEmpty();
    } else if (statement instanceof TryStmt attempt) {
      return attempt.getTryBlock().getStatements().getLast().filter(Target::fits).isPresent();
    }
    return statement.isForEachStmt()
        || (statement instanceof ExpressionStmt simple
            && simple.getExpression().isMethodCallExpr());
  }

  /** Returns a target whose preconditions hold for {@code part} of the statement alone. */
  Target narrowedTo(Node part) {
    return new Target(fixture, file, method, part, Local.of(part, method));
  }

  String code() {
    return file.source(statement);
  }

  /** Returns the code with {@code value} wherever it reads {@code local}. */
  String codeWith(Local local, String value) {
    return file.source(statement, Syntax.uses(local.name(), statement), use -> value);
  }

  Change becomes(String code) {
    return new Change(file, statement).replace(statement, code);
  }

  /** Returns the last object that the statement takes from the method and that keeps its value. */
  Optional<Local> input() {
    return locals.stream()
        .filter(local -> local.isObject() && !Syntax.assigns(method, local.name()))
        .reduce((first, last) -> last);
  }

  /** Returns whether the statement can be the body of a lambda that may throw what it throws. */
  boolean canBeCaptured() {
    return isSelfContained()
        && locals.stream().noneMatch(local -> Syntax.assigns(method, local.name()));
  }

  /** Returns whether the statement can be the body of a function of the JDK. */
  boolean canBeLambda() {
    return canBeCaptured() && checkedExceptions().isEmpty();
  }

  /** Returns whether the statement can be the body of a method with {@link #signature}. */
  boolean canBeMethod() {
    return isSelfContained()
        && locals.stream()
            .allMatch(
                local -> local.type().isPresent() && !Syntax.assigns(statement, local.name()));
  }

  /** Returns whether the class can get one more field: it is neither stored nor serialized. */
  boolean canAddField() {
    return !Pattern.compile("@Entity|@Data|@Document|Serializable|org.apache.flink")
        .matcher(file.text())
        .find();
  }

  String modifiers() {
    return method.isStatic() ? "private static" : "private";
  }

  /** Returns what stands before {@code ::} in a reference to a method beside this one. */
  String self() {
    return method.isStatic()
        ? Syntax.around(method, ClassOrInterfaceDeclaration.class).orElseThrow().getNameAsString()
        : "this";
  }

  String signature(String name) {
    return signature("void", name);
  }

  String signature(String result, String name) {
    return result
        + " "
        + name
        + locals.stream().map(Local::declaration).collect(Collectors.joining(", ", "(", ")"))
        + throwsClause();
  }

  String arguments() {
    return locals.stream().map(Local::name).collect(Collectors.joining(", ", "(", ")"));
  }

  /** Returns the statement as the method {@code runStep}. */
  String helper() {
    return modifiers() + " " + signature("runStep") + " {\n" + code() + "\n}";
  }

  String throwsClause() {
    return checkedExceptions().isEmpty() ? "" : " throws " + String.join(", ", checkedExceptions());
  }

  /**
   * Without types, all that the method handles or declares may be thrown. That is not known in a
   * lambda, nor with a rethrow, for which the compiler infers the types.
   */
  private boolean isSelfContained() {
    boolean mayHideExceptions =
        method.isAnnotationPresent("SneakyThrows")
            || (Syntax.around(statement, LambdaExpr.class).isPresent()
                && !checkedExceptions().isEmpty())
            || Syntax.around(statement, LambdaExpr.class)
                .filter(lambda -> !isArgumentOfPlainFunction(lambda))
                .isPresent()
            || handlers().anyMatch(Target::rethrowsAnything)
            || statement.findAll(ThrowStmt.class).stream()
                .anyMatch(each -> each.getExpression().isNameExpr());
    return !mayHideExceptions && !Syntax.jumps(statement);
  }

  private static boolean isArgumentOfPlainFunction(LambdaExpr lambda) {
    return lambda.getParentNode().orElseThrow() instanceof MethodCallExpr call
        && call.getNameAsString()
            .matches(
                "forEach|ifPresent|runAsync|whenComplete|then\\w+|send|foreach|peek|execute\\w*|doOn\\w+");
  }

  private static boolean rethrowsAnything(CatchClause handler) {
    return handler.getParameter().getTypeAsString().matches("Exception|Throwable")
        && handler.findAll(ThrowStmt.class).stream()
            .anyMatch(each -> each.getExpression().isNameExpr());
  }

  private Stream<CatchClause> handlers() {
    return method
        .findAll(TryStmt.class, attempt -> Syntax.contains(attempt.getTryBlock(), statement))
        .stream()
        .flatMap(attempt -> attempt.getCatchClauses().stream());
  }

  private List<String> checkedExceptions() {
    Stream<String> caught =
        handlers()
            .flatMap(handler ->
                Pattern.compile("\\s*\\|\\s*")
                    .splitAsStream(handler.getParameter().getTypeAsString()));
    return Stream.concat(method.getThrownExceptions().stream().map(Type::asString), caught)
        .filter(name -> !UNCHECKED.matcher(name).matches())
        .distinct()
        .toList();
  }
}
