package dev.eoslint.rewrite;

import com.github.javaparser.ast.CompilationUnit;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.body.TypeDeclaration;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.StringLiteralExpr;
import com.github.javaparser.ast.nodeTypes.NodeWithArguments;
import com.github.javaparser.ast.stmt.ExpressionStmt;
import com.github.javaparser.ast.stmt.Statement;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gives a value or a run of statements a name: in a variable, a method or a class of constants. */
final class Extractions {
  private Extractions() {}

  static List<Rewrite> all() {
    return List.of(
        new Rewrite(
            "extract variable", fixture -> fixture.find(Expression.class, Extractions::variable)),
        new Rewrite(
            "string from a method",
            fixture ->
                fixture.find(Expression.class, (file, value) -> method(fixture, file, value))),
        new Rewrite(
            "extract statements",
            fixture -> Target.in(fixture).flatMap(first -> statements(first).stream())),
        new Rewrite(
            "constants class",
            fixture -> fixture.find(CompilationUnit.class, (file, unit) -> constants(file))));
  }

  private static Optional<Change> variable(JavaFile file, Expression value) {
    boolean isArgument =
        Syntax.parent(value) instanceof NodeWithArguments<?> call
            && call.getArguments().stream().anyMatch(each -> Syntax.isSame(each, value));
    boolean hasOwnType =
        Syntax.isString(value)
            || value.isBooleanLiteralExpr()
            || value.isMethodCallExpr()
            || value.isObjectCreationExpr();
    String type = Syntax.isString(value) ? "String" : "var";
    return isArgument && hasOwnType
        ? Syntax.startedBy(value)
            .map(statement ->
                new Change(file, value)
                    .replace(value, "argument")
                    .before(statement, "%s argument = %s;\n".formatted(type, file.source(value))))
        : Optional.empty();
  }

  private static Optional<Change> method(Fixture fixture, JavaFile file, Expression value) {
    if (!Syntax.isString(value)
        || !(Syntax.parent(value) instanceof NodeWithArguments)
        || !(Syntax.member(value).orElse(null) instanceof MethodDeclaration method)) {
      return Optional.empty();
    }
    return Optional.of(new Target(fixture, file, method, value, Local.of(value, method)))
        .filter(Target::canBeMethod)
        .map(target ->
            target
                .becomes("text" + target.arguments())
                .declare(
                    "%s %s {\nreturn %s;\n}"
                        .formatted(
                            target.modifiers(),
                            target.signature("String", "text"),
                            target.code())));
  }

  /** Moves a statement and the calls after it, such as the puts of a map, into one method. */
  private static Optional<Change> statements(Target first) {
    List<Target> run =
        Stream.concat(
                Stream.of(first),
                Syntax.after((Statement) first.statement()).stream()
                    .takeWhile(next ->
                        next instanceof ExpressionStmt simple
                            && simple.getExpression().isMethodCallExpr())
                    .map(first::narrowedTo))
            .takeWhile(Target::canBeMethod)
            .toList();
    if (run.size() < 2) {
      return Optional.empty();
    }
    List<Local> locals = run.stream().flatMap(each -> each.locals().stream()).distinct().toList();
    Target all =
        new Target(first.fixture(), first.file(), first.method(), first.statement(), locals);
    return Optional.of(
        new Change(first.file(), first.statement())
            .replace(
                first.statement(),
                run.get(run.size() - 1).statement(),
                "proceed" + all.arguments() + ";")
            .declare(
                "%s %s {\n%s\n}"
                    .formatted(
                        all.modifiers(),
                        all.signature("proceed"),
                        run.stream().map(Target::code).collect(Collectors.joining("\n")))));
  }

  /** Moves all strings of a file, also those in annotations. Each gets a constant of its own. */
  private static Optional<Change> constants(JavaFile file) {
    List<StringLiteralExpr> strings =
        file.unit()
            .findAll(
                StringLiteralExpr.class,
                each -> Syntax.around(each, TypeDeclaration.class).isPresent());
    if (strings.isEmpty()) {
      return Optional.empty();
    }
    Change change = new Change(file, strings.get(0));
    StringBuilder constants = new StringBuilder();
    for (int i = 0; i < strings.size(); i++) {
      change.replace(strings.get(i), "Texts.TEXT_" + i);
      constants.append(
          "static final String TEXT_%d = %s;\n".formatted(i, file.source(strings.get(i))));
    }
    return Optional.of(change.addType(file, "Texts", "final class Texts {\n" + constants + "}\n"));
  }
}
