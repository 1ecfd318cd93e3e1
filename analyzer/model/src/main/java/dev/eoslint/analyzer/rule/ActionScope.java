package dev.eoslint.analyzer.rule;

import java.util.Set;

/**
 * The findings that {@code fix} changes and {@code baseline} accepts: those that fail the build,
 * and all those of a rule that was selected by name. Any other may be deliberate, or unseen.
 *
 * @param lowest the lowest severity that counts as failing
 */
public record ActionScope(Severity lowest, Set<String> selectedRules) {
  /** Includes every finding. */
  public static final ActionScope ALL = new ActionScope(Severity.INFO, Set.of());

  /** Copies the rules. */
  public ActionScope {
    selectedRules = Set.copyOf(selectedRules);
  }

  /** Returns whether the user has asked to act on a finding. */
  public boolean includes(Finding finding) {
    return finding.severity().isAtLeast(lowest) || selectedRules.contains(finding.rule());
  }
}
