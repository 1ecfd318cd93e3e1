package dev.eoslint.analyzer.dialect.effect.guard;

import dev.eoslint.analyzer.dialect.effect.idempotency.IdempotencyNames;
import dev.eoslint.analyzer.dialect.effect.idempotency.KafkaTransactions;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.knowledge.names.Guess;
import java.util.List;
import java.util.stream.Stream;

/** Finds the inserts whose code does not expect their row to exist. */
public final class UncheckedInserts {

  private UncheckedInserts() {}

  /**
   * Notes an insert, unless the code has read its table, or keys it by the event in order to reject
   * a duplicate.
   *
   * @param columns the columns that may be part of a unique key
   */
  public static void note(Store table, List<String> columns, Invocation insert) {
    if (KafkaTransactions.surround(insert)
        && Stream.concat(table.names().stream(), columns.stream())
            .noneMatch(UncheckedInserts::identifiesEvent)
        && Checks.made(insert.state()).stream().map(Check::store).noneMatch(table::is)) {
      StoreLog.insertsUnchecked(insert);
    }
  }

  private static boolean identifiesEvent(String name) {
    return Guess.EVENT_ID.matches(name)
        || IdempotencyNames.isInbox(name)
        || IdempotencyNames.holdsPositions(name);
  }
}
