package dev.eoslint.analyzer.facts;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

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
          distinct(group.stream().filter(each -> !anyComplete || each.isComplete()).toList()));
    }
    return merged;
  }

  private static List<ClientFact> distinct(List<ClientFact> group) {
    List<ClientFact> kept = new ArrayList<>();
    for (ClientFact fact : group) {
      ClientFact known = kept.stream().filter(fact::sameAs).findFirst().orElse(null);
      if (known == null) {
        kept.add(fact);
      } else {
        known.absorb(fact);
      }
    }
    return kept;
  }
}
