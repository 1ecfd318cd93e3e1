package dev.eoslint.analyzer.checker.library;

import dev.eoslint.analyzer.checker.value.PendingResult;
import dev.eoslint.analyzer.checker.value.Val;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The model checker's model of Vert.x's {@code AsyncResult}, which the handler of an event bus
 * request gets. Such an operation does not throw when it fails, so the code only learns of it by
 * asking {@code failed()} or {@code succeeded()}.
 */
public record AsyncResult(PendingResult outcome) implements Model {

  /** Returns whether the call is a request on the event bus whose reply goes to a handler. */
  public static boolean isAwaitedBy(LibraryCall call) {
    return call.op().type().equals("io.vertx.core.eventbus.EventBus")
        && call.method().equals("request")
        && call.host().isFunction(Operands.last(call.arguments()));
  }

  /** Starts {@code operation}, and calls the handler of {@code call} when it has ended. */
  public static Val start(LibraryCall call, Supplier<Val> operation) {
    PendingResult outcome = call.host().spawn(call.op(), false, operation);
    outcome.whenDone(() -> {
      if (outcome.failure().isPresent()) {
        call.host().handled(call.op());
      }
      call.host()
          .apply(Operands.last(call.arguments()), List.of(new AsyncResult(outcome)), call.op());
    });
    return NULL;
  }

  @Override
  public @Nullable Val answer(LibraryCall call) {
    return switch (call.method()) {
      case "succeeded" -> Val.of(outcome.failure().isEmpty());
      case "failed" -> Val.of(outcome.failure().isPresent());
      case "cause" -> outcome.failure().map(Val.class::cast).orElse(NULL);
      case "result" -> outcome.result();
      default -> null;
    };
  }
}
