package dev.eoslint.analyzer.check;

import dev.eoslint.analyzer.lint.EffectCallers;
import dev.eoslint.analyzer.rule.Finding;

/** Words the findings that look accepted, so that they say why they are reported. */
final class ReopenedFindings {

  private ReopenedFindings() {}

  /** Returns the finding as a new caller of its call has it. */
  static Finding ofCaller(EffectCallers.Caller added) {
    return withReason(
        added.finding(),
        "The call is old, but this change lets %s repeat it."
            .formatted(added.pipeline().origin().name()));
  }

  /** Returns a finding that had been fixed, while its baseline entry stayed. */
  static Finding returned(Finding finding) {
    return withReason(
        finding,
        "Its baseline entry does not count, since that was already stale in the merge base. To accept it again, suppress it, or prune the target branch first.");
  }

  private static Finding withReason(Finding own, String reason) {
    return own.retold(
        own.related(), (own.why() + " " + reason).strip(), own.counterexample(), own.parts());
  }
}
