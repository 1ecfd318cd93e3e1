package dev.eoslint.analyzer.checker.machine;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.eoslint.analyzer.checker.library.AsyncResult;
import dev.eoslint.analyzer.checker.library.LibraryCall;
import dev.eoslint.analyzer.checker.library.Values;
import dev.eoslint.analyzer.checker.program.Routine;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Publisher;
import dev.eoslint.analyzer.checker.value.Val;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the calls that matter for delivery ({@link Step}s), such as sends, database or HTTP
 * calls, and work whose code is not seen. It works out which records a call is for, and passes it
 * to the model of the consumer, producer or store.
 */
final class StepCalls {
  private final Machine machine;
  private final Map<List<Object>, Step> firstSends = new HashMap<>();

  /** The answer to the last request of a {@code URLConnection}. */
  @Nullable Response connection;

  StepCalls(Machine machine) {
    this.machine = machine;
  }

  Val subscribed(Step step, LibraryCall call) {
    List<Val> arguments =
        call.arguments().stream()
            .map(each -> each instanceof Publisher ? Values.await(each, machine.host) : each)
            .toList();
    return Values.await(
        perform(step, new LibraryCall(call.op(), call.receiver(), arguments, machine.host)),
        machine.host);
  }

  @CanIgnoreReturnValue
  Val perform(Step step, LibraryCall call) {
    machine.run.reached.add(step);
    Step.Action action = step.action();
    int records = machine.recordsOf(dataOf(action, call));
    if (action instanceof Step.Client client) {
      machine.startSection();
      return machine.consumer.call(client, step, call);
    } else if (action instanceof Step.Send send) {
      // A handler that calls the same code with the same data repeats the first send.
      Step same =
          firstSends.computeIfAbsent(
              List.of(step.site(), send, Data.of("", call.arguments())), key -> step);
      Step done = machine.thread.handlers > 0 && records != 0 ? same : step;
      machine.run.operands.put(List.of(done, records), call.derived().symbol());
      Output.note(done, call.arguments(), machine);
      return machine.sends.send(send, done, records, call);
    } else if (action instanceof Step.Access access) {
      if ((access.repetition() == Step.Repetition.ADDS && machine.loadedRows.writesNothing(call))
          || LoadedRows.setsNewObject(access, call)) {
        return call.derived();
      }
      Optional<Exchange> exchange = Exchange.of(call);
      if (exchange.isPresent()) {
        return exchange.get().perform(access, step, call, machine);
      }
      return Stores.returnsFuture(call)
          ? machine.scheduler.spawn(
              step.site(), false, () -> machine.stores.access(access, step, call))
          : announced(call, connected(call, machine.stores.access(access, step, call)));
    } else if (action instanceof Step.Unseen unseen && AsyncResult.isAwaitedBy(call)) {
      return AsyncResult.start(
          call,
          () -> {
            machine.mayThrow(Fault.Kind.THROWS, step, records, unseen.failures());
            machine.done(step, records, false);
            return call.derived();
          });
    } else if (action instanceof Step.Unseen unseen) {
      // On a consumer of unknown type, commitAsync() is no work that a commit could pass.
      return unseen.command() && Stores.returnsFuture(call) && !call.method().equals("commitAsync")
          ? machine.scheduler.spawn(step.site(), false, () -> unseen(unseen, step, records, call))
          : unseen(unseen, step, records, call);
    } else if (action == Step.Marker.BUFFERED_WRITE) {
      machine.buffers.add(step, records);
    } else if (action == Step.Marker.FLUSH_FILE) {
      machine.buffers.flushFiles();
    } else if (action == Step.Marker.KEY) {
      machine.stores.keyNextRequest(call.argument(1));
    } else if (call.derived().records() != 0 && machine.thread.handlers == 0) {
      machine.done(step, records, false);
    }
    return call.derived();
  }

  private Val unseen(Step.Unseen unseen, Step step, int records, LibraryCall call) {
    machine.mayThrow(Fault.Kind.THROWS, step, records, unseen.failures());
    mayReject(step, records, unseen.rejections());
    Val result = machine.calls.unknown(call);
    machine.done(step, records, machine.thread.handlers > 0);
    return Data.of("unseen", result).with(Data.OPAQUE);
  }

  /** A send is for the records in its arguments, not for record data that its producer holds. */
  private static Data dataOf(Step.Action action, LibraryCall call) {
    Data given = Data.of(call.method(), call.arguments());
    return action instanceof Step.Send && given.records() != 0 ? given : call.derived();
  }

  /** A repository calls the listeners of the events of what it has written. */
  private Val announced(LibraryCall call, Val result) {
    if (call.arguments().stream().noneMatch(machine.host::isFunction)) {
      for (Routine listener : call.op().callbacks()) {
        if (listener.isActive()) {
          machine.routines.enter(listener, Data.named(listener.owner()), List.of(call.derived()));
        }
      }
    }
    return result;
  }

  /**
   * The request of a {@code URLConnection} is made by one call, and later ones ask for its status.
   */
  private Val connected(LibraryCall call, Val result) {
    if (result instanceof Response response && call.type().endsWith("URLConnection")) {
      connection = response;
      return response.answer(call.method());
    }
    return result;
  }

  void mayReject(Step step, int records, List<String> exceptions) {
    if (Integer.bitCount(records) == 1) {
      machine.mayThrow(Fault.Kind.MALFORMED, step, records, exceptions);
    }
  }
}
