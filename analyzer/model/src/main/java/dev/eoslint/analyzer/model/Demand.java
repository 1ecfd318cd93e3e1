package dev.eoslint.analyzer.model;

import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The flows that a run searches for crashes and failures, which is most of its work.
 *
 * @param traits a flow with one of these is searched
 * @param entries so is a flow that starts at one of these
 */
public record Demand(Set<FlowTrait> traits, Set<Site> entries) {
  /** All flows. */
  public static final Demand EVERYTHING = new Demand(Set.of(FlowTrait.values()), Set.of());

  /** Copies the sets. */
  public Demand {
    traits = Set.copyOf(traits);
    entries = Set.copyOf(entries);
  }

  /** Returns whether a flow with this entry and these traits is searched. */
  public boolean includes(Site entry, Set<FlowTrait> ofFlow) {
    return entries.contains(entry) || !Collections.disjoint(traits, ofFlow);
  }

  /** Returns whether it includes every flow that {@code other} does. */
  public boolean covers(Demand other) {
    return equals(EVERYTHING)
        || (traits.containsAll(other.traits) && entries.containsAll(other.entries));
  }

  /** Returns this demand and the flows that start at {@code more}. */
  public Demand and(Collection<Site> more) {
    Set<Site> all = new HashSet<>(entries);
    all.addAll(more);
    return new Demand(traits, all);
  }

  /** Returns this demand with only some of its entries. */
  public Demand within(Predicate<Site> kept) {
    return new Demand(traits, entries.stream().filter(kept).collect(Collectors.toSet()));
  }
}
