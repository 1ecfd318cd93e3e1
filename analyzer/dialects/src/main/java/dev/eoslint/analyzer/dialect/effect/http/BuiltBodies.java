package dev.eoslint.analyzer.dialect.effect.http;

import dev.eoslint.analyzer.dialect.effect.idempotency.BodyKey;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.Reporting;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.LocalSymbol;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.StepBack;
import java.util.List;
import java.util.Set;

/**
 * Tells a body of a generated class that the code builds from nothing. A key that no setter has
 * given it is unset, whereas a body from elsewhere may bring its own.
 */
final class BuiltBodies {
  private static final int DEEPEST = 64;

  private BuiltBodies() {}

  static boolean isBuiltInView(int argument, Invocation call) {
    return BodyKey.isUnsetIn(call.argumentOrOpaque(argument), call.state())
        || isBuiltFor(call.site(), argument, call.frame().path(), call.frame());
  }

  /** A parameter is followed to the argument of the last call on {@code path}. */
  private static boolean isBuiltFor(Site call, int argument, List<CallStep> path, Frame frame) {
    Expression body = Syntax.argumentsAt(call, frame).skip(argument).findFirst().orElse(null);
    MethodSymbol method = Syntax.methodAround(call, frame).orElse(null);
    if (body == null || method == null) {
      return false;
    }
    int parameter = method.part(body).local().map(LocalSymbol::index).orElse(-1);
    if (parameter < 0) {
      return startsEmpty(body, method, DEEPEST);
    }
    int last = path.size() - 1;
    return last >= 0
        && body instanceof Expression.Name name
        && !mayBeFilledElsewhere(name, method)
        && isBuiltFor(path.get(last).site(), parameter, path.subList(0, last), frame);
  }

  private static boolean startsEmpty(Expression body, MethodSymbol in, int depth) {
    if (depth == 0) {
      return false;
    } else if (body instanceof Expression.Creation creation) {
      return creation.arguments().isEmpty();
    } else if (body instanceof Expression.Name name) {
      return !mayBeFilledElsewhere(name, in)
          && in.part(name)
              .local()
              .flatMap(local -> local.declaration().initialiser())
              .filter(value -> startsEmpty(value, in, depth - 1))
              .isPresent();
    }
    return body instanceof Expression.Call call
        && ((call.arguments().isEmpty() && Set.of("builder", "newBuilder").contains(call.name()))
            || call.scope()
                .map(scope -> startsEmpty(scope, in, depth - 1))
                .orElseGet(() -> isHelper(call, in, depth / 2)));
  }

  private static boolean isHelper(Expression.Call call, MethodSymbol in, int depth) {
    return in.part(call)
        .callees()
        .only()
        .filter(helper ->
            helper.declaration().body().isPresent()
                && StepBack.toResults(helper).stream()
                    .allMatch(value -> startsEmpty(value.expression(), helper, depth)))
        .isPresent();
  }

  /** Code that is not followed may set the key in a body that it is given. */
  private static boolean mayBeFilledElsewhere(Expression.Name body, MethodSymbol in) {
    return in.find(Expression.Call.class)
        .filter(call -> !Reporting.isReport(call.name()))
        .flatMap(call -> call.arguments().stream())
        .anyMatch(given ->
            given.site().compareTo(body.site()) < 0
                && in.part(given).variable().equals(in.part(body).variable()));
  }
}
