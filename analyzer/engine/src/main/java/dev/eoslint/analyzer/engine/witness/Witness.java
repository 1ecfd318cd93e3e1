package dev.eoslint.analyzer.engine.witness;

import dev.eoslint.analyzer.model.Sighting;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The evidence that an object really reaches one typestate: a few of the paths that lead there. The
 * interpreter joins paths, so its states include some that no run reaches. If a path of the witness
 * is feasible, the typestate is proven.
 */
public final class Witness {
  /** The witness of a state that no call of this execution has set. */
  public static final Witness NONE = new Witness(List.of());

  /** Dropping a path can only lose a proof. */
  private static final int MOST_TRAILS = 8;

  private final List<PathTrace> trails;

  private Witness(List<PathTrace> trails) {
    this.trails = trails;
  }

  /** Returns the witness of a state that a call sets at the end of {@code way}. */
  public static Witness of(PathTrace way, Origin origin) {
    return new Witness(List.of(way.then(new Step.Transition(origin))));
  }

  public Witness then(Step step) {
    List<PathTrace> longer = new ArrayList<>(trails.size());
    for (PathTrace trail : trails) {
      longer.add(trail.then(step));
    }
    return longer.equals(trails) ? this : new Witness(longer);
  }

  /** Returns the witness where two paths meet in the same state. */
  public Witness or(Witness other) {
    if (trails.equals(other.trails) || outranks(other)) {
      return this;
    }
    List<PathTrace> all = new ArrayList<>(trails);
    for (PathTrace trail : other.trails) {
      if (!all.contains(trail)) {
        add(trail, all);
      }
    }
    all.sort(Comparator.comparingInt(PathTrace::weight));
    List<PathTrace> best = all.subList(0, Math.min(all.size(), MOST_TRAILS));
    return best.equals(trails) ? this : new Witness(List.copyOf(best));
  }

  /** Returns whether this is full of paths that none of {@code other} can displace or shorten. */
  private boolean outranks(Witness other) {
    if (trails.size() < MOST_TRAILS) {
      return false;
    }
    int heaviest = 0;
    for (PathTrace trail : trails) {
      heaviest = Math.max(heaviest, trail.weight());
    }
    for (PathTrace trail : other.trails) {
      if ((trail.weight() < heaviest || trail.endsWithBranch()) && !trails.contains(trail)) {
        return false;
      }
    }
    return true;
  }

  /** A condition drops out once both of its outcomes have led to the same state. */
  private static void add(PathTrace trail, List<PathTrace> all) {
    for (PathTrace known : all) {
      Optional<PathTrace> merged = known.mergedWith(trail);
      if (merged.isPresent()) {
        all.remove(known);
        add(merged.get(), all);
        return;
      }
    }
    for (PathTrace known : all) {
      if (known.isPrefixOf(trail)) {
        return;
      }
    }
    for (int index = all.size() - 1; index >= 0; index--) {
      if (trail.isPrefixOf(all.get(index))) {
        all.remove(index);
      }
    }
    all.add(trail);
  }

  /**
   * Returns how far it is proven that a run comes to the end of {@code way} in this state.
   *
   * @param call the call that is judged there, if any
   * @param unfinished whether the state needs a further call, as an open transaction does
   */
  public Sighting seenAt(PathTrace way, Origin origin, Optional<Site> call, boolean unfinished) {
    Set<Step> common = Set.copyOf(way.steps());
    return trails.stream()
        .map(trail -> new Feasibility(trail.steps(), common, unfinished).at(origin, call))
        .reduce(Sighting::or)
        .orElse(Sighting.NONE);
  }
}
