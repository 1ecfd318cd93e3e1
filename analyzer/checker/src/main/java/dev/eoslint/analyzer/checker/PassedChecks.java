package dev.eoslint.analyzer.checker;

import static java.util.Objects.requireNonNull;

import dev.eoslint.analyzer.checker.machine.Durable;
import dev.eoslint.analyzer.checker.machine.Run;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.model.Site;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Collects, for each call that the second run of a finished record makes again, the lookups and
 * inserts that this run has got past. It leaves out those whose answer the simulation may have
 * wrong.
 */
final class PassedChecks {
  private final Map<Step, Set<Step>> byCall = new HashMap<>();

  /** The stores that some first run has changed, without their key spaces. */
  private final Set<String> written = new HashSet<>();

  /** Notes the calls that both runs of a record make. */
  void add(Run first, Run second) {
    Map<Durable.Key, Durable.Row> left = first.state().rows();
    left.keySet().forEach(key -> written.add(withoutKeySpace(key.store())));
    written.addAll(first.storesOfChangedEntities());
    List<Durable.Key> unnamed = left.keySet().stream().filter(it -> isUnnamed(it.store())).toList();
    List<Step> passed =
        second.reached().stream().filter(call -> isAnsweredFrom(left, unnamed, call)).toList();
    Set<Step> done = History.counts(first.events(), 1).keySet();
    History.counts(second.events(), 1).keySet().stream()
        .filter(done::contains)
        .forEach(call -> byCall.computeIfAbsent(call, any -> new HashSet<>()).addAll(passed));
  }

  /**
   * Returns the places of the checks that let a call happen again. If no run has written the store
   * of a check, the search may have missed its mark.
   */
  Set<Site> before(Step call) {
    return byCall.getOrDefault(call, Set.of()).stream()
        .filter(check -> written.contains(withoutKeySpace(storeOf(check).orElseThrow())))
        .map(Step::site)
        .collect(Collectors.toSet());
  }

  /**
   * Returns whether a call asks a store, and its simulated answer reflects what the first run has
   * left. A claim changes its own answer unless it is released again.
   *
   * @param unnamed the rows of unnamed stores. No others can hide the mark of a named store
   */
  private static boolean isAnsweredFrom(
      Map<Durable.Key, Durable.Row> left, List<Durable.Key> unnamed, Step call) {
    String store = storeOf(call).orElse(null);
    if (store == null
        || (isUnnamed(store) ? left.keySet() : unnamed)
            .stream()
                .anyMatch(key -> mayHideMark(key.store(), requireNonNull(left.get(key)), store))) {
      return false;
    }
    Durable.Row own = left.get(new Durable.Key(store, 0));
    return !isClaim(call) || (own != null && own.change() == Step.Change.DELETE);
  }

  private static boolean isClaim(Step call) {
    return call.action() instanceof Step.Access access
        && access.check() != null
        && access.check().claims();
  }

  /** Returns the store of a lookup, or of a write that a unique key may reject. */
  private static Optional<String> storeOf(Step call) {
    if (!(call.action() instanceof Step.Access access)) {
      return Optional.empty();
    }
    return Optional.ofNullable(access.check())
        .map(Step.Check::store)
        .or(() -> Optional.ofNullable(access.write()).map(Step.Write::store));
  }

  /**
   * Returns whether a row may stand for a mark that a check of {@code asked} misses. A store of
   * which only the kind is known is kept apart from the named ones, and has one row for all keys.
   * Every lookup of that kind sees the columns of an update.
   */
  private static boolean mayHideMark(String store, Durable.Row row, String asked) {
    if (store.equals(asked)) {
      return row.change() == Step.Change.DELETE && isUnnamed(asked);
    }
    return row.change() != Step.Change.UPDATE
        && ((isUnnamed(asked) && store.startsWith(asked))
            || (isUnnamed(store) && asked.startsWith(store)));
  }

  private static boolean isUnnamed(String store) {
    return store.endsWith(":");
  }

  private static String withoutKeySpace(String store) {
    return store.split("[# ]", 2)[0];
  }
}
