package dev.eoslint.analyzer.model;

import org.jspecify.annotations.Nullable;

/**
 * One call on the way from an entry point to the place that matters.
 *
 * @param site the call
 * @param description what is called, for people: {@code "OrderService.charge"}
 * @param choice how that target was chosen. Steps that differ only in it are equal, since a path
 *     identifies a calling context
 */
public record CallStep(Site site, String description, @Internal TargetChoice choice) {

  /** Creates a step whose target is not in doubt. */
  public CallStep(Site site, String description) {
    this(site, description, TargetChoice.ONLY);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof CallStep step
        && site.equals(step.site)
        && description.equals(step.description);
  }

  @Override
  public int hashCode() {
    return 31 * site.hashCode() + description.hashCode();
  }
}
