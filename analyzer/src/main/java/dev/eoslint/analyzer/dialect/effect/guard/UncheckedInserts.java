package dev.eoslint.analyzer.dialect.effect.guard;

import dev.eoslint.analyzer.dialect.effect.idempotency.IdempotencyNames;
import dev.eoslint.analyzer.dialect.effect.idempotency.KafkaTransactions;
import dev.eoslint.analyzer.engine.query.CallStack;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.knowledge.names.Guess;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the inserts whose code does not expect their row to exist. */
public final class UncheckedInserts {

  private static final Set<String> SUPERTYPES_OF_VIOLATION =
      Set.of("Throwable", "Exception", "RuntimeException", "DataAccessException", "SQLException");

  private UncheckedInserts() {}

  /**
   * Notes an insert, unless the code has read its table, recovers from its failure, or keys it by
   * the event in order to reject a duplicate.
   *
   * @param columns the columns that may be part of a unique key
   */
  public static void note(Store table, List<String> columns, Invocation insert) {
    if (KafkaTransactions.surround(insert)
        && Stream.concat(table.names().stream(), columns.stream())
            .noneMatch(UncheckedInserts::identifiesEvent)
        && Checks.made(insert.state()).stream().map(Check::store).noneMatch(table::is)
        && !recovers(insert)) {
      StoreLog.insertsUnchecked(insert);
    }
  }

  private static boolean identifiesEvent(String name) {
    return Guess.EVENT_ID.matches(name)
        || IdempotencyNames.isInbox(name)
        || IdempotencyNames.holdsPositions(name);
  }

  private static boolean recovers(Invocation insert) {
    return CallStack.around(insert.site(), insert.frame()).stream()
        .flatMap(CallStack.Enclosing::recoveringHandlers)
        .flatMap(handler -> handler.types().stream())
        .anyMatch(caught -> SUPERTYPES_OF_VIOLATION.contains(caught.simpleName()));
  }
}
