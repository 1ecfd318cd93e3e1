package dev.eoslint.analyzer.dialect.kafka.consumer;

import dev.eoslint.analyzer.dialect.kafka.api.KafkaExceptions;
import dev.eoslint.analyzer.dialect.kafka.typestate.ConsumerTypestate;
import dev.eoslint.analyzer.dialect.kafka.typestate.InTransaction;
import dev.eoslint.analyzer.dialect.kafka.typestate.Round;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.ScopeFact;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/** What happens to the records that consumers polled. */
public final class Rounds {

  private Rounds() {}

  /** Changes what is known of the records that the consumer {@code id} polled. */
  public static void change(int id, State state, UnaryOperator<Round> change) {
    state.changeStatuses(
        id,
        status ->
            status instanceof ConsumerTypestate.Polled polled
                ? polled.with(change.apply(polled.round()))
                : status);
  }

  /** Says that a commit of {@code producer} that was tried before has succeeded. */
  public static void succeed(Optional<ClientFact> producer, State state) {
    for (int object : state.objectsWithStatus()) {
      change(
          object,
          state,
          round ->
              round.transaction().filter(scope -> scope.producer().equals(producer)).isPresent()
                  ? round.succeeded()
                  : round);
    }
  }

  /** Returns the consumers whose records a transaction processes. */
  public static Set<Integer> processedIn(InTransaction transaction, State state) {
    Set<Integer> consumers = new TreeSet<>(transaction.scope().consumers());
    for (int object : state.objectsWithStatus()) {
      if (PipelineJoining.polls(object, state).stream()
          .anyMatch(poll -> poll.isAround(transaction))) {
        consumers.add(object);
      }
    }
    return consumers;
  }

  /** Returns whether the transaction of {@code round} has ended, and not with a commit for sure. */
  public static boolean isOver(Round round, State state) {
    return round.outcome() != Round.Outcome.COMMITTED
        && round.transaction().filter(scope -> isOpen(scope, state)).isEmpty();
  }

  /** What is called in a transaction is seldom what a wake-up interrupts. */
  private static boolean isOpen(ScopeFact scope, State state) {
    return state.allStatuses(InTransaction.class).stream()
        .filter(open -> open.scope() == scope)
        .anyMatch(open ->
            open.caught().filter(it -> it.exception().equals(KafkaExceptions.WAKEUP)).isEmpty());
  }
}
