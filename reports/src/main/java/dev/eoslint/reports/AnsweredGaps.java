package dev.eoslint.reports;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.account.CheckedItem;
import dev.eoslint.analyzer.lint.account.CheckedItem.Outcome;
import dev.eoslint.analyzer.lint.account.MainCheckAccount;
import dev.eoslint.analyzer.lint.suppression.Scopes;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Notice;
import java.util.HashSet;
import java.util.Set;

/**
 * Tells the gaps that need no entry of their own, because their place has a {@code not-checked}
 * finding or was accepted. A gap that fails the run always needs one.
 */
public final class AnsweredGaps {
  private final Set<Site> answered = new HashSet<>();
  private final Set<Site> incomplete = new HashSet<>();
  private final boolean failOnGaps;

  /** Takes whether each gap that is not advisory needs an entry. */
  public AnsweredGaps(LintResult result, boolean failOnGaps) {
    this.failOnGaps = failOnGaps;
    MainCheckAccount account = result.coverage().mainChecks();
    for (CheckedItem item : account.items()) {
      if (item.outcome() == Outcome.ACCEPTED) {
        answered.add(Scopes.start(item.site()));
      }
    }
    // Another check may still be open at an accepted place.
    account.unchecked().forEach(item -> answered.remove(Scopes.start(item.site())));
    result.unfolded().stream()
        .filter(finding -> finding.rule().equals(MainCheckAccount.RULE))
        .forEach(finding -> answered.add(Scopes.start(finding.site())));
    result.failures().stream().map(Notice::site).forEach(incomplete::add);
  }

  /** Returns whether a gap needs no entry. */
  public boolean contains(CoverageGap gap) {
    boolean fails = !gap.kind().isAdvisory() && (failOnGaps || incomplete.contains(gap.site()));
    return !fails && answered.contains(Scopes.start(gap.site()));
  }
}
