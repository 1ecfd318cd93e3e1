package dev.eoslint.analyzer.dialect.kafka.typestate;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.Actions;
import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.source.Deferred;
import java.util.List;

/** Finds the transactions that are open for certain. */
public final class OpenTransactions {

  private OpenTransactions() {}

  /** Returns the transactions of {@code producer} that one of is open for certain. */
  public static List<InTransaction> of(int producer, State state) {
    return InTransaction.isCertain(state.statuses(producer))
        ? state.statuses(producer, InTransaction.class)
        : List.of();
  }

  /** Returns the transactions that are open for certain where {@code frame} runs. */
  public static List<InTransaction> around(State state, Frame frame) {
    return state.protocol().idsOf(InTransaction.class).stream()
        .flatMap(producer -> of(producer, state).stream())
        .filter(transaction -> transaction.detachments() == frame.detachments())
        .toList();
  }

  /**
   * Returns the transactions {@link #around} a place, and those that were begun on the way to it
   * where nothing is known of the producer on the other ways, or where a flag turns transactions
   * off on those.
   */
  public static List<InTransaction> presumedAround(State state, Frame frame) {
    return state.protocol().idsOf(InTransaction.class).stream()
        .flatMap(producer -> presumedOf(producer, state).stream())
        .filter(transaction -> transaction.detachments() == frame.detachments())
        .toList();
  }

  private static List<InTransaction> presumedOf(int producer, State state) {
    List<InTransaction> open = state.statuses(producer, InTransaction.class);
    boolean begunOrUnseen =
        state.statuses(producer).stream()
            .allMatch(status ->
                status instanceof ProducerTypestate.Unseen || status instanceof InTransaction);
    if (begunOrUnseen) {
      return open.stream().anyMatch(each -> each.caught().isEmpty()) ? open : of(producer, state);
    }
    Deferred<Boolean> flagged =
        new Deferred<>(
            () -> state.protocol().telling(producer, InTransaction.class::isInstance).isPresent());
    return open.stream().filter(each -> isSwitchedOn(each, flagged)).toList();
  }

  /**
   * After {@code if (transactional) producer.beginTransaction()}, unless that is off by default.
   * Once the code of a commit has run, only a flag can tell that the transaction is still open.
   */
  private static boolean isSwitchedOn(InTransaction open, Deferred<Boolean> flagged) {
    return open.caught().isEmpty()
        && open.failed().isEmpty()
        && !open.scope().isOffByDefault()
        && (open.scope().ends().isEmpty() || flagged.get());
  }

  /** Returns whether some transaction may be open here. */
  public static boolean mayBeOpen(State state) {
    return state.protocol().has(InTransaction.class);
  }

  /** Returns {@code action} with the calls that lead to it from the begin of the transaction. */
  public static Action relativeTo(Action action, InTransaction transaction) {
    return Actions.withPath(action, transaction.scope().pathFrom(action.path()));
  }
}
