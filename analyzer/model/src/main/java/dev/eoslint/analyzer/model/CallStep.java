package dev.eoslint.analyzer.model;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One call on the way from an entry point to the place that matters.
 *
 * @param site the call
 * @param description what is called, for people: {@code "OrderService.charge"}
 * @param choice how that target was chosen. Steps that differ only in it are equal, since a path
 *     identifies a calling context
 * @param callee the name of the method that it enters, in its declaration; empty for a function or
 *     a task
 */
public record CallStep(Site site, String description, TargetChoice choice, Optional<Site> callee) {

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof CallStep step
        && site.equals(step.site)
        && callee.equals(step.callee)
        && description.equals(step.description);
  }

  @Override
  public int hashCode() {
    return 31 * site.hashCode() + description.hashCode();
  }
}
