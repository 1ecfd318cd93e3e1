package dev.eoslint.reports;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.account.MainCheckAccount;
import dev.eoslint.analyzer.lint.suppression.Scopes;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.source.Notice;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What fails a run, besides its baseline. Each cause is here once: an unreadable file can have a
 * finding, a gap and a notice, and the first of these says all that the others do.
 *
 * @param findings in reading order
 * @param faults the internal errors, and the unread files that have neither a finding nor a gap
 */
public record FailureCauses(List<Finding> findings, List<CoverageGap> gaps, List<Notice> faults) {

  /** Returns the causes under the gate of {@code result}. */
  public static FailureCauses of(LintResult result) {
    List<Finding> findings = result.inReadingOrder().stream().filter(result.gate()::fails).toList();
    Set<Site> reported =
        findings.stream()
            .flatMap(finding -> finding.unfolded().stream())
            .filter(part -> part.rule().equals(MainCheckAccount.RULE))
            .map(part -> Scopes.start(part.site()))
            .collect(Collectors.toSet());
    List<Notice> faults = result.gate().failingFaults(result);
    Set<Site> unread = faults.stream().map(Notice::site).collect(Collectors.toSet());
    List<CoverageGap> gaps =
        result.coverage().failingGaps().stream()
            .filter(gap -> result.gate().fails(gap) || unread.contains(gap.site()))
            .filter(gap -> !reported.contains(Scopes.start(gap.site())))
            .toList();
    Set<Site> withGap = gaps.stream().map(CoverageGap::site).collect(Collectors.toSet());
    return new FailureCauses(
        findings,
        gaps,
        faults.stream()
            .filter(fault ->
                fault.isFault()
                    || !(withGap.contains(fault.site())
                        || reported.contains(Scopes.start(fault.site()))))
            .toList());
  }
}
