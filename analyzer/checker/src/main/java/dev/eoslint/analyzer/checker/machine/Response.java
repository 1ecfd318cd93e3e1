package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Failure;
import dev.eoslint.analyzer.checker.value.Publisher;
import dev.eoslint.analyzer.checker.value.Thrown;
import dev.eoslint.analyzer.checker.value.Val;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A simulated HTTP response from a client that does not throw on an error status, so that the
 * caller has to check it. It has the status 200, or 503 if the model checker injects that fault.
 */
record Response(boolean successful, Data body) implements Val.Composite {
  private static final String ERROR = "WebClientResponseException";

  /**
   * Returns how a test of the status comes out for a request that has not failed; {@code null} for
   * other conditions.
   */
  static @Nullable Boolean outcomeAfterSuccess(Op condition) {
    if (condition instanceof Op.Operator not && not.operator().equals("!")) {
      Boolean inner = outcomeAfterSuccess(not.left());
      return inner == null ? null : !inner;
    }
    return (condition instanceof Op.Call test && test.method().equals("is2xxSuccessful"))
        ? true
        : null;
  }

  Val answer(String method) {
    return switch (method) {
      case "statusCode", "code", "getCode", "getStatusCode", "getStatus", "getResponseCode" ->
          successful ? new Num(200, Origin.SUCCESS) : Num.constant(503);
      case "isSuccessful" -> Val.of(successful);
      case "getStatusLine" -> this;
      case "getInputStream" -> {
        if (!successful) {
          throw new Thrown(Failure.of("IOException"));
        }
        yield body;
      }
      case "createError" ->
          (Publisher)
              onNext -> {
                throw new Thrown(Failure.of(ERROR));
              };
      case "createException" -> (Publisher) onNext -> onNext.accept(Failure.of(ERROR));
      default -> successful ? body : body.with(Data.OPAQUE);
    };
  }

  @Override
  public Iterable<Val> parts() {
    return List.of(body);
  }
}
