package dev.eoslint.analyzer.facts;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;

/** Brings several facts of one client together. */
final class Merging {

  private Merging() {}

  /**
   * Returns the clients without repetition. Where a creation was seen with its whole configuration,
   * executions that saw less of it add nothing.
   */
  static List<ClientFact> merged(List<ClientFact> all) {
    Map<Object, List<ClientFact>> byCreation = new LinkedHashMap<>();
    all.forEach(
        fact -> byCreation.computeIfAbsent(fact.creation(), key -> new ArrayList<>()).add(fact));
    List<ClientFact> merged = new ArrayList<>();
    for (List<ClientFact> group : byCreation.values()) {
      boolean anyComplete = group.stream().anyMatch(ClientFact::isComplete);
      merged.addAll(
          distinct(
              group.stream().filter(each -> !anyComplete || each.isComplete()).toList(),
              ClientFact::sameAs,
              ClientFact::absorb));
    }
    return merged;
  }

  /**
   * Returns the facts without repetition. The first of those that are the same absorbs the others.
   */
  static <T> List<T> distinct(List<T> facts, BiPredicate<T, T> same, BiConsumer<T, T> absorb) {
    List<T> kept = new ArrayList<>();
    for (T fact : facts) {
      kept.stream()
          .filter(known -> same.test(fact, known))
          .findFirst()
          .ifPresentOrElse(known -> absorb.accept(known, fact), () -> kept.add(fact));
    }
    return kept;
  }
}
