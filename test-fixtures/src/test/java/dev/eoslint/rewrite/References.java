package dev.eoslint.rewrite;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.body.Parameter;
import com.github.javaparser.ast.body.TypeDeclaration;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.LambdaExpr;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.MethodReferenceExpr;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Turns a lambda into a method reference, and back. */
final class References {
  private References() {}

  static List<Rewrite> all() {
    return List.of(
        new Rewrite(
            "lambda to method reference",
            fixture ->
                fixture.sources().stream()
                    .flatMap(file ->
                        file.unit().findAll(LambdaExpr.class).stream()
                            .flatMap(lambda ->
                                reference(lambda, fixture)
                                    .map(code -> new Change(file, lambda).replace(lambda, code))
                                    .stream()))),
        new Rewrite(
            "method reference to lambda",
            fixture ->
                fixture.sources().stream()
                    .flatMap(file ->
                        file.unit().findAll(MethodReferenceExpr.class).stream()
                            .flatMap(reference ->
                                lambda(reference, fixture)
                                    .map(code ->
                                        new Change(file, reference).replace(reference, code))
                                    .stream()))));
  }

  private static Optional<String> reference(LambdaExpr lambda, Fixture fixture) {
    List<String> parameters =
        lambda.getParameters().stream().map(Parameter::getNameAsString).toList();
    if (!(lambda.getExpressionBody().orElse(lambda) instanceof MethodCallExpr call)
        || !call.getArguments().stream().map(Node::toString).toList().equals(parameters)) {
      return Optional.empty();
    }
    Optional<String> receiver =
        call.getScope().isPresent()
            ? call.getScope()
                .filter(scope -> isFixed(scope) && !parameters.contains(scope.toString()))
                .map(Node::toString)
            : onlyMethod(call.getNameAsString(), fixture)
                .filter(method ->
                    !method.isStatic()
                        && Syntax.around(method, TypeDeclaration.class)
                            .equals(Syntax.around(call, TypeDeclaration.class)))
                .map(method -> "this");
    return receiver.map(name -> name + "::" + call.getName());
  }

  private static Optional<String> lambda(MethodReferenceExpr reference, Fixture fixture) {
    String scope = reference.getScope().toString();
    // MyBatis-Plus takes the name of a column from the reference, and fails for a lambda.
    if (!isFixed(reference.getScope()) || fixture.mentions("mybatisplus")) {
      return Optional.empty();
    }
    return onlyMethod(reference.getIdentifier(), fixture)
        .map(method -> {
          String arguments =
              IntStream.range(0, method.getParameters().size())
                  .mapToObj(index -> "argument" + index)
                  .collect(Collectors.joining(", "));
          boolean unbound = Character.isUpperCase(scope.charAt(0)) && !method.isStatic();
          String parameters =
              unbound ? "receiver" + (arguments.isEmpty() ? "" : ", ") + arguments : arguments;
          return "(%s) -> %s.%s(%s)"
              .formatted(parameters, unbound ? "receiver" : scope, method.getName(), arguments);
        });
  }

  /** A reference evaluates its receiver at once, and a lambda at each call. */
  private static boolean isFixed(Expression receiver) {
    return receiver.isThisExpr()
        || ((receiver.isNameExpr() || receiver.isTypeExpr())
            && !Syntax.assigns(receiver.findRootNode(), receiver.toString())
            && Syntax.around(receiver, MethodDeclaration.class).isPresent());
  }

  private static Optional<MethodDeclaration> onlyMethod(String name, Fixture fixture) {
    List<MethodDeclaration> methods = fixture.methods(name).toList();
    return methods.size() == 1 ? Optional.of(methods.get(0)) : Optional.empty();
  }
}
