package dev.eoslint.benchmarks.calls;

import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.MethodReferenceExpr;
import com.github.javaparser.ast.expr.ObjectCreationExpr;
import java.util.List;
import java.util.Optional;

/**
 * A call, a method reference or a {@code new} whose receiver has a known type.
 *
 * @param method the name of the method, or {@link #NEW}
 * @param arguments nothing for a method reference
 */
record Call(
    Expression syntax, StaticType receiver, String method, Optional<List<Expression>> arguments) {
  static final String NEW = "new";

  static Optional<Call> of(Expression syntax, Resolver resolver) {
    if (syntax instanceof MethodCallExpr call) {
      return resolver
          .receiverOf(call)
          .map(type ->
              new Call(call, type, call.getNameAsString(), Optional.of(call.getArguments())));
    } else if (syntax instanceof MethodReferenceExpr reference) {
      return resolver
          .typeOf(reference.getScope())
          .map(type -> new Call(reference, type, reference.getIdentifier(), Optional.empty()));
    } else if (syntax instanceof ObjectCreationExpr creation) {
      return resolver
          .typeOf(creation)
          .map(type -> new Call(creation, type, NEW, Optional.of(creation.getArguments())));
    }
    return Optional.empty();
  }

  String name() {
    return receiver.name() + "." + method;
  }
}
