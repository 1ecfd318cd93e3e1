package dev.eoslint.analyzer.check;

import java.io.Serializable;
import java.util.Optional;

/**
 * What makes a finding known rather than new.
 *
 * @param baseline whether the baseline is used, if there is one
 * @param changedSince a Git revision; the findings of its merge base with {@code HEAD} are known
 */
public record Comparison(boolean baseline, Optional<String> changedSince) implements Serializable {

  /** Compares with the baseline only. */
  public static final Comparison BASELINE = new Comparison(true, Optional.empty());
}
