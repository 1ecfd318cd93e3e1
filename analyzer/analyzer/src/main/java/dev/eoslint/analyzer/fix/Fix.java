package dev.eoslint.analyzer.fix;

import dev.eoslint.analyzer.model.Api;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The automatic fix of a finding.
 *
 * @param title an instruction without a final period
 * @param risk why a person should review it, in full sentences; empty if it is safe
 * @param edits in their natural order and without conflicts; they can be in other files than the
 *     finding
 */
@Api
public record Fix(@Api String title, @Api Optional<String> risk, @Api List<TextEdit> edits) {

  /** Sorts the edits and drops repeated ones. */
  public Fix {
    edits = edits.stream().distinct().sorted().toList();
  }

  /** Returns whether it reaches only clients that need it and takes no decision for the user. */
  public boolean isSafe() {
    return risk.isEmpty();
  }

  /** Returns the files that it changes, in order. */
  public List<String> files() {
    return edits.stream().map(edit -> edit.site().file()).distinct().toList();
  }

  /** Returns whether it cannot be applied at once with {@code others}. */
  public boolean conflictsWith(Collection<TextEdit> others) {
    return edits.stream().anyMatch(edit -> others.stream().anyMatch(edit::conflictsWith));
  }
}
