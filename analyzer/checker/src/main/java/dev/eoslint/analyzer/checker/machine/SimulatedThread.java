package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.program.AroundAdvice;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The thread-local state of a simulated run: which records the current thread is processing, its
 * open framework transactions, and whether it is in an exception handler. Each asynchronous task
 * starts with one of its own.
 */
final class SimulatedThread {
  /** The call that started it; {@code null} for the thread that polls. */
  final @Nullable Site start;

  /** The set of records that the code is processing. */
  int records;

  /** Whether it is in the one round of a loop that stands for many. */
  boolean standsForMany;

  /** Whether the innermost loop goes over the elements of a collection in a record. */
  boolean isInLoopOverParts;

  /** Whether it is in the round of a loop that may take a record from the batch. */
  boolean takesRecord;

  /** How many handlers, and finally blocks of a failure, it is in. */
  int handlers;

  /** Whether start-up code has spawned it, and no routine has run on it yet. */
  boolean startsUp;

  /** How many tasks, each started by the one before, have led to it. */
  int generation;

  /** The open transactions of frameworks, innermost last. */
  List<Transaction> transactions = new ArrayList<>();

  SimulatedThread(@Nullable Site start, int records) {
    this.start = start;
    this.records = records;
  }

  Optional<Transaction> innermost(AroundAdvice.Resource resource, String manager) {
    for (int index = transactions.size() - 1; index >= 0; index--) {
      Transaction open = transactions.get(index);
      if (open.resource == resource
          && (open.manager.equals(manager) || open.manager.isEmpty() || manager.isEmpty())) {
        return Optional.of(open);
      }
    }
    return Optional.empty();
  }
}
