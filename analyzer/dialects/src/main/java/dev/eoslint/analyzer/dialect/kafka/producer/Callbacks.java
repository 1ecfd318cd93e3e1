package dev.eoslint.analyzer.dialect.kafka.producer;

import dev.eoslint.analyzer.dialect.kafka.api.KafkaTypes;
import dev.eoslint.analyzer.dialect.kafka.typestate.InTransaction;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Engine.Timing;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.model.CallbackCall;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Callbacks of sends, and what must not be called in them.
 *
 * <p>Source: {@code KafkaProducer.send}: callbacks run on the I/O thread of the producer; {@code
 * KafkaProducer.flush} and {@code TransactionalRequestResult.await} wait for that thread.
 */
public record Callbacks(FactCollector facts) {

  private static final Set<String> WAITING = ApiTables.names("waiting-producer-methods");

  /**
   * Runs the callback of a send, later and on another thread.
   *
   * @param result gives the result that it gets in a state
   */
  public void run(int producer, Function<State, AbstractValue> result, Invocation send) {
    send.arguments().stream()
        .skip(1)
        .filter(callback -> send.state().isCode(callback))
        .forEach(callback -> run(callback, producer, result, send));
  }

  private static void run(
      AbstractValue callback,
      int producer,
      Function<State, AbstractValue> result,
      Invocation send) {
    Invocation inside = send.with(send.state().fork());
    int running = inside.newObject(KafkaTypes.CALLBACK, Map.of()).id();
    inside
        .state()
        .setStatus(running, new Running(send.site(), producer, send.frame().detachments() + 1));
    inside.run(
        callback, List.of(result.apply(inside.state()), AbstractValue.opaque()), Timing.ELSEWHERE);
  }

  /** Notes a call on {@code producer} if it waits for the thread that makes it. */
  public void noteCall(int producer, Invocation invocation) {
    if (WAITING.contains(invocation.method())) {
      noteWaiting(producer, invocation);
    }
  }

  /** Notes a call that waits for the I/O thread of {@code producer}, if that thread makes it. */
  public void noteWaiting(int producer, Invocation invocation) {
    if (invocation.frame().detachments() == 0) {
      return;
    }
    invocation.state().allStatuses(Running.class).stream()
        .filter(callback -> callback.producer() == producer)
        .filter(callback -> callback.detachments() == invocation.frame().detachments())
        .forEach(callback -> note(callback, invocation));
  }

  /** The transaction that the callback tries to end is not a problem of its own. */
  private void note(Running callback, Invocation invocation) {
    invocation
        .state()
        .statuses(callback.producer(), InTransaction.class)
        .forEach(open -> open.scope().leaveToCallback());
    facts.see(
        new CallbackCall(
            invocation.site(), invocation.method(), callback.send(), invocation.frame().path()));
  }

  /**
   * Stands for the callback of a send while that runs.
   *
   * @param detachments on which thread it runs
   */
  private record Running(Site send, int producer, int detachments) implements Typestate {}
}
