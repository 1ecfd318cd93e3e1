package dev.eoslint.rewrite;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.body.Parameter;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.SimpleName;
import com.github.javaparser.ast.stmt.BlockStmt;
import com.github.javaparser.ast.stmt.ExpressionStmt;
import com.github.javaparser.ast.stmt.ReturnStmt;
import com.github.javaparser.ast.stmt.Statement;
import com.github.javaparser.ast.stmt.TryStmt;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Puts the value of a variable, or the body of a method, at its only use. */
final class Inlinings {
  private Inlinings() {}

  static List<Rewrite> all() {
    return List.of(
        new Rewrite(
            "inline variable",
            fixture ->
                Variable.locals(fixture)
                    .filter(local -> !TellingNames.includes(local))
                    .flatMap(local -> variable(local).stream())),
        new Rewrite(
            "inline method", fixture -> fixture.find(MethodDeclaration.class, Inlinings::method)));
  }

  private static Optional<Change> variable(Variable local) {
    if (local.uses().size() != 1 || !local.writes().isEmpty()) {
      return Optional.empty();
    }
    Node use = local.uses().get(0);
    Statement next = Syntax.after((Statement) local.whole()).get(0);
    return local
        .initializer()
        .filter(value ->
            value.isStringLiteralExpr()
                || ((value.isMethodCallExpr()
                        || value.isObjectCreationExpr()
                        || Syntax.isString(value))
                    && Syntax.startedBy(use).filter(each -> Syntax.isSame(each, next)).isPresent()
                    && !(Syntax.parent(use) instanceof TryStmt)))
        .map(value ->
            local
                .change()
                .replace(local.whole(), "")
                .replace(use, operand(local.file().source(value), value, use)));
  }

  private static String operand(String code, Expression value, Node place) {
    boolean isReceiver =
        Syntax.parent(place) instanceof MethodCallExpr call
            && call.getScope().filter(scope -> Syntax.isSame(scope, place)).isPresent();
    return isReceiver && !value.isMethodCallExpr() && !value.isNameExpr() ? "(" + code + ")" : code;
  }

  private static Optional<Change> method(JavaFile file, MethodDeclaration method) {
    if (!method.isPrivate()
        || method.isSynchronized()
        || method.isGeneric()
        || TellingNames.includes(method, file)
        || !method.getAnnotations().isEmpty()
        || method.getParameters().stream().anyMatch(Parameter::isVarArgs)) {
      return Optional.empty();
    }
    List<MethodCallExpr> calls =
        file.unit().findAll(MethodCallExpr.class, call -> call.getName().equals(method.getName()));
    boolean once =
        calls.size() == 1
            && !file.text().contains("::" + method.getName())
            && file.unit()
                    .findAll(
                        MethodDeclaration.class, each -> each.getName().equals(method.getName()))
                    .size()
                == 1;
    if (!once || calls.get(0).getScope().isPresent() || Syntax.contains(method, calls.get(0))) {
      return Optional.empty();
    }
    MethodCallExpr call = calls.get(0);
    return Syntax.member(call)
        .filter(caller -> Syntax.isSame(Syntax.parent(caller), Syntax.parent(method)))
        .filter(caller -> returnsOnlyAtItsEnd(method) && !hidesField(caller, method))
        .flatMap(caller -> Syntax.startedBy(call))
        .filter(statement ->
            method.getType().isVoidType() == (Syntax.parent(call) instanceof ExpressionStmt))
        .map(statement -> inlined(file, method, call, statement));
  }

  private static boolean returnsOnlyAtItsEnd(MethodDeclaration method) {
    BlockStmt body = method.getBody().orElseThrow();
    int returns = body.findAll(ReturnStmt.class).size();
    Optional<Statement> last = body.getStatements().getLast();
    return method.getType().isVoidType()
        ? returns == 0 && last.filter(each -> each.isThrowStmt() || each.isWhileStmt()).isEmpty()
        : returns == 1 && last.filter(Statement::isReturnStmt).isPresent();
  }

  /** Returns whether the caller has a variable with the name of a field that the method uses. */
  private static boolean hidesField(Node caller, MethodDeclaration method) {
    Set<String> own = Syntax.declared(method).map(SimpleName::asString).collect(Collectors.toSet());
    return Syntax.declared(caller)
        .map(SimpleName::asString)
        .anyMatch(name -> !own.contains(name) && !Syntax.uses(name, method).isEmpty());
  }

  /** The method's variables get a suffix, so that they differ from those of the caller. */
  private static Change inlined(
      JavaFile file, MethodDeclaration method, MethodCallExpr call, Statement statement) {
    List<SimpleName> declared = Syntax.declared(method).toList();
    List<Node> names =
        Stream.<Node>concat(
                declared.stream(),
                declared.stream()
                    .map(SimpleName::asString)
                    .distinct()
                    .flatMap(name -> Syntax.uses(name, method).stream()))
            .toList();
    Function<Node, String> code =
        part ->
            file.source(
                part,
                names.stream().filter(name -> Syntax.contains(part, name)).toList(),
                name -> file.source(name) + "2");
    StringBuilder before = new StringBuilder();
    for (int i = 0; i < method.getParameters().size(); i++) {
      before.append(
          "%s = %s;\n"
              .formatted(code.apply(method.getParameter(i)), file.source(call.getArgument(i))));
    }
    Change change = new Change(file, call).replace(method, "");
    for (Statement each : method.getBody().orElseThrow().getStatements()) {
      if (each instanceof ReturnStmt result) {
        Expression value = result.getExpression().orElseThrow();
        change.replace(call, operand(code.apply(value), value, call));
      } else {
        before.append(code.apply(each)).append('\n');
      }
    }
    return method.getType().isVoidType()
        ? change.replace(statement, before.toString())
        : change.before(statement, before.toString());
  }
}
