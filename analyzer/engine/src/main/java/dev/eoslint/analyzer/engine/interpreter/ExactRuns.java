package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Controls <em>exact runs</em>: attempts to interpret a loop or stream operation once for each
 * known element, instead of approximating it with two iterations.
 *
 * <p>That is for code that computes values, as {@code defaults.forEach(props::put)} does. An
 * attempt that meets a Kafka client or takes too long is rolled back, and is not repeated at that
 * place.
 */
final class ExactRuns {
  private final Budget budget;
  private final Relevance relevance;
  private final EntryPointRunner roots;
  private final Set<Site> abandoned = new HashSet<>();

  ExactRuns(Budget budget, Relevance relevance, EntryPointRunner roots) {
    this.roots = roots;
    this.budget = budget;
    this.relevance = relevance;
  }

  /** Unwinds a run. */
  static final class Abandoned extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Abandoned() {
      super(null, null, false, false);
    }
  }

  /** Returns the result of {@code run}. Without one, {@code state} stays as it was. */
  <T> Optional<T> attempt(Site place, State state, Supplier<Optional<T>> run) {
    if (abandoned.contains(place)) {
      return Optional.empty();
    }
    State before = state.fork();
    Optional<T> result =
        budget.isExact()
            ? run.get()
            : outermost(place, () -> withoutWorkers(run.get(), before, state));
    if (result.isEmpty()) {
      state.become(before);
    }
    return result;
  }

  private <T> Optional<T> outermost(Site place, Supplier<Optional<T>> run) {
    int entered = roots.entered().size();
    try {
      return budget.startExactRun() ? run.get() : Optional.empty();
    } catch (Abandoned unfit) {
      abandoned.add(place);
      roots.keepEntered(entered);
      return Optional.empty();
    } finally {
      budget.endExactRun();
    }
  }

  /**
   * A later loop would start each of the workers in {@code names.stream().map(Worker::new)} as if
   * it did so repeatedly, and so find that they share their ids.
   */
  private <T> Optional<T> withoutWorkers(Optional<T> result, State before, State after) {
    if (Sources.collectedSince(before, after).anyMatch(this::mayUseClient)) {
      throw new Abandoned();
    }
    return result;
  }

  private boolean mayUseClient(HeapObject object) {
    return object instanceof HeapObject.Closure
        || (object instanceof Instance instance
            && instance.type().allMethods().anyMatch(relevance::leadsToClient));
  }

  /** Says that a method of a library is about to be called. */
  void meet(JavaType library) {
    if (budget.isExact() && relevance.isClient(library)) {
      throw new Abandoned();
    }
  }
}
