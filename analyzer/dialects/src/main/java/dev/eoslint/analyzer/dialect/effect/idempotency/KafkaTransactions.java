package dev.eoslint.analyzer.dialect.effect.idempotency;

import dev.eoslint.analyzer.dialect.kafka.typestate.InTransaction;
import dev.eoslint.analyzer.dialect.kafka.typestate.OpenTransactions;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.EvidentScope;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the Kafka transactions around a call. In one, a name is no evidence of idempotency. */
public final class KafkaTransactions {
  /**
   * The code of a topology whose application may ask for exactly-once. Its settings are often made
   * after it.
   */
  public record Topology() implements Frame.EnclosingScope {}

  /** A callback that runs when the Kafka transaction has aborted. */
  public record AfterAbort() implements Frame.WatchedScope {}

  private KafkaTransactions() {}

  /** Returns whether the abort of a transaction repeats {@code call}. */
  public static boolean surround(Invocation call) {
    return surround(call.state(), call.frame());
  }

  /** As above, for the code of a frame. A task that a transaction waits for counts too. */
  public static boolean surround(State state, Frame frame) {
    boolean begun = OpenTransactions.mayBeOpen(state);
    return Stream.of(frame, frame.onWaitingThread())
        .anyMatch(each ->
            each.isIn(ScopeFact.class)
                || each.isIn(Topology.class)
                || each.isIn(EvidentScope.class)
                || (begun && !open(state, each).isEmpty()));
  }

  /** Returns the begins of the transactions that {@link #surround} the code of a frame. */
  public static List<Site> beginsAround(State state, Frame frame) {
    return Stream.of(frame, frame.onWaitingThread())
        .flatMap(each ->
            Stream.of(
                each.scopes(ScopeFact.class).map(ScopeFact::begin),
                each.scopes(EvidentScope.class).map(scope -> scope.transaction().site()),
                open(state, each).stream().map(transaction -> transaction.scope().begin())))
        .flatMap(Function.identity())
        .distinct()
        .toList();
  }

  /** What is left open when its loop ends was given up by an exception or a fenced producer. */
  public static List<InTransaction> open(State state, Frame frame) {
    return OpenTransactions.presumedAround(state, frame).stream()
        .filter(transaction -> frame.loops().containsAll(transaction.loops()))
        .toList();
  }
}
