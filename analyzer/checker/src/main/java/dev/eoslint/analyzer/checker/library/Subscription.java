package dev.eoslint.analyzer.checker.library;

import dev.eoslint.analyzer.checker.value.PendingResult;
import dev.eoslint.analyzer.checker.value.Publisher;
import dev.eoslint.analyzer.checker.value.Thrown;
import dev.eoslint.analyzer.checker.value.Val;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The model checker's model of a subscription to a reactive chain, which runs as an asynchronous
 * task. Reactor's {@code subscribe()} starts it, while Mutiny's only opens a group of methods;
 * since a task runs late, a method such as {@code with} can still give it its callbacks.
 */
final class Subscription implements Model {
  private final List<Val> items = new ArrayList<>();
  private final PendingResult promise;
  private LibraryCall consumers;

  Subscription(Publisher source, LibraryCall call) {
    consumers = call;
    promise = call.host().spawn(call.op(), false, () -> run(source));
  }

  PendingResult promise() {
    return promise;
  }

  private Val run(Publisher source) {
    LibraryCall call = consumers;
    try {
      source.subscribe(item -> {
        items.add(item);
        if (call.host().isFunction(call.argument(0))) {
          Operands.applyTo(call, 0, item);
        }
      });
    } catch (Thrown thrown) {
      if (!call.host().isFunction(call.argument(1))) {
        throw thrown;
      }
      Operands.apply(call, 1, thrown.failure());
      call.host().handled(call.op());
      return NULL;
    }
    return call.host().isFunction(call.argument(2))
        ? Operands.apply(call, 2)
        : Operands.last(items);
  }

  @Override
  public @Nullable Val answer(LibraryCall call) {
    return switch (call.method()) {
      case "with" -> {
        consumers = call;
        yield this;
      }
      case "asCompletionStage" -> promise;
      case "asIterable", "asStream" -> {
        Values.await(promise, call.host());
        yield call.method().equals("asStream") ? Sequence.stream(items) : Sequence.list(items);
      }
      default -> null;
    };
  }
}
