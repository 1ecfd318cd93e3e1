package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.fix.Fixes;
import dev.eoslint.analyzer.lint.account.MainCheckAccount;
import dev.eoslint.analyzer.model.Api;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.ActionScope;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.RuleDescription;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.SourceTree;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All that a run has to tell.
 *
 * @param root absolute folder that the files of all sites are relative to
 * @param findings open findings, in their natural order
 * @param suppressed findings that the sources silence, in the order of the findings
 * @param notices what else the run has to tell, in their natural order
 * @param rules the rules that were active, in the order of their names
 * @param summary what the run looked at
 * @param sources the files, for code frames and fingerprints
 * @param coverage what was understood and what was not checked
 * @param docsUrl where reports link to for the rule pages; empty if the settings name no place
 * @param known the findings that are not open because a baseline or the merge base has them
 * @param guarantees the verdicts of the pipelines
 * @param fixes the automatic fixes of the findings that are not suppressed
 * @param mistakes the kinds and causes of those findings
 * @param owners the applications that they harm
 */
@Api
public record LintResult(
    Path root,
    @Api List<Finding> findings,
    List<SuppressedFinding> suppressed,
    @Api List<Notice> notices,
    List<RuleDescription> rules,
    @Api LintSummary summary,
    SourceTree sources,
    @Api Coverage coverage,
    Optional<DocsUrl> docsUrl,
    KnownFindings known,
    @Api Guarantees guarantees,
    @Api Fixes fixes,
    Mistakes mistakes,
    FindingOwners owners) {

  /** Copies the lists. */
  public LintResult {
    findings = List.copyOf(findings);
    suppressed = List.copyOf(suppressed);
    notices = List.copyOf(notices);
    rules = List.copyOf(rules);
  }

  /** Returns what decides whether this result fails its run. */
  public Gate gate() {
    return summary.gate();
  }

  /** Returns how the run ends. */
  public Gate.Verdict verdict() {
    return gate().verdictOn(this);
  }

  /** Returns the baseline entries that fail the run. */
  public List<Notice> failingEntries() {
    return gate().failingEntries(known);
  }

  /** Returns this result as a module of a build judges it, which can have options of its own. */
  public LintResult withGate(UnaryOperator<Gate> change) {
    Gate other = change.apply(gate());
    return with(summary.withGate(other), fixes.withLowestSeverity(other.failOn().lowestToActOn()));
  }

  /** Returns whether something that matters was not analysed. */
  @Api
  public boolean incomplete() {
    return !failures().isEmpty();
  }

  /** Returns the notices that make the analysis incomplete. */
  public List<Notice> failures() {
    return notices.stream().filter(notice -> notice.level() == Notice.Level.INCOMPLETE).toList();
  }

  /** Returns how many open findings have {@code severity}. */
  public int count(Severity severity) {
    return (int) findings.stream().filter(finding -> finding.severity() == severity).count();
  }

  /** Returns how many open findings are infos that a strict run reports as warnings. */
  public int countLowered() {
    return (int) findings.stream().filter(Finding::lowered).count();
  }

  /** Returns the open findings by place, except that other infos follow any lowered findings. */
  public List<Finding> inReadingOrder() {
    return countLowered() == 0
        ? findings
        : findings.stream()
            .sorted(Comparator.comparing(each -> each.strictSeverity() == Severity.INFO))
            .toList();
  }

  /** Returns whether an open finding is at or above {@code level}. */
  public boolean hasFindingsAtLeast(Severity level) {
    return findings.stream().anyMatch(finding -> finding.severity().isAtLeast(level));
  }

  /** Returns the open findings, with the parts of each in its stead, in their natural order. */
  @Api
  public List<Finding> unfolded() {
    return findings.stream().flatMap(each -> each.unfolded().stream()).sorted().toList();
  }

  /**
   * Returns this result with the {@code accepted} findings no longer open, and further notices. Of
   * a finding with parts, those stay open that are not accepted.
   */
  public LintResult withKnown(KnownFindings accepted, List<Notice> notes) {
    Set<Finding> closed =
        accepted.all().flatMap(each -> each.unfolded().stream()).collect(Collectors.toSet());
    return with(
            withParts(part -> !closed.contains(part)),
            Stream.of(notices, notes, accepted.entriesToPrune())
                .flatMap(List::stream)
                .sorted()
                .toList(),
            accepted,
            guarantees)
        .withMainChecks(
            coverage.mainChecks().withKnown(accepted.baselined(), accepted.preexisting()));
  }

  /** Returns this result with other items of the main checks. */
  public LintResult withMainChecks(MainCheckAccount account) {
    return with(any -> true, coverage.withMainChecks(account), owners);
  }

  /**
   * Works out the fixes of all open findings now, and adds a note for each that eoslint fails on.
   */
  public LintResult withFixesBuilt() {
    return withNotices(findings.stream().flatMap(each -> fixes.faultOf(each).stream()).toList());
  }

  /** Returns this result for a command that may fix only some files and findings. */
  public LintResult fixingOnly(Predicate<String> files, ActionScope scope) {
    return with(summary, fixes.within(files, scope));
  }

  private LintResult with(LintSummary otherSummary, Fixes otherFixes) {
    return new LintResult(
        root,
        findings,
        suppressed,
        notices,
        rules,
        otherSummary,
        sources,
        coverage,
        docsUrl,
        known,
        guarantees,
        otherFixes,
        mistakes,
        owners);
  }

  /** Returns this result with further notices. */
  public LintResult withNotices(List<Notice> more) {
    List<Notice> all = Stream.concat(notices.stream(), more.stream()).distinct().sorted().toList();
    return more.isEmpty() ? this : with(findings, all, known, guarantees);
  }

  /** Returns this result with other verdicts. */
  public LintResult withGuarantees(Guarantees others) {
    return with(findings, notices, known, others);
  }

  private LintResult with(
      List<Finding> open, List<Notice> notes, KnownFindings old, Guarantees verdicts) {
    return new LintResult(
        root,
        open,
        suppressed,
        notes,
        rules,
        summary,
        sources,
        coverage,
        docsUrl,
        old,
        verdicts,
        fixes,
        mistakes,
        owners);
  }

  /** Returns this result with only the findings, notices, gaps and pipelines at the given sites. */
  public LintResult restrictedTo(Predicate<Site> sites) {
    return restrictedTo(finding -> sites.test(finding.site()), sites);
  }

  /** Keeps the {@code selected} parts of findings, and all else that is at the given sites. */
  public LintResult restrictedTo(Predicate<Finding> selected, Predicate<Site> sites) {
    return restrictedTo(selected, sites, place -> false);
  }

  /** Also keeps the items at the {@code unchecked} places that a main check has not decided. */
  public LintResult restrictedTo(
      Predicate<Finding> selected, Predicate<Site> sites, Predicate<Site> unchecked) {
    List<Finding> outside =
        Stream.concat(withParts(selected.negate()).stream(), known.all().filter(selected.negate()))
            .toList();
    return filter(selected, sites, owners.withOutside(outside))
        .withMainChecks(coverage.mainChecks().restrictedTo(selected, sites, unchecked));
  }

  /** Returns this result with other versions of some parts of its open findings. */
  public LintResult replacing(Map<Finding, Finding> parts) {
    List<Finding> open =
        findings.stream()
            .map(each ->
                each.unfolded().stream().map(part -> parts.getOrDefault(part, part)).toList())
            .map(Repetitions::folded)
            .toList();
    return with(open, notices, known, guarantees);
  }

  /** Returns this result with some findings harming only the applications of these callers. */
  public LintResult blaming(Map<Finding, List<EffectCallers.Caller>> callers) {
    return with(any -> true, coverage, owners.narrowedTo(callers));
  }

  /** Returns this result with only the {@code kept} of its suppressed findings. */
  private LintResult with(Predicate<Finding> kept, Coverage covered, FindingOwners harmed) {
    return new LintResult(
        root,
        findings,
        suppressed.stream().filter(each -> kept.test(each.finding())).toList(),
        notices,
        rules,
        summary,
        sources,
        covered,
        docsUrl,
        known,
        guarantees,
        fixes,
        mistakes,
        harmed);
  }

  /** Returns this result without the findings of lower confidence. */
  public LintResult withMinimumConfidence(Confidence minimum) {
    Predicate<Finding> kept = finding -> finding.confidence().isAtLeast(minimum);
    return filter(kept, site -> true, owners.countingOnly(kept));
  }

  /**
   * Returns this result without the findings of lower severity. A finding that stays keeps all its
   * parts.
   */
  public LintResult withMinimumSeverity(Severity minimum) {
    Predicate<Finding> kept = finding -> finding.severity().isAtLeast(minimum);
    Set<String> partial = new HashSet<>(coverage.partialRules());
    findings.stream()
        .filter(kept.negate())
        .flatMap(finding -> finding.unfolded().stream())
        .forEach(part -> partial.add(part.rule()));
    return with(findings.stream().filter(kept).toList(), notices, known.filter(kept), guarantees)
        .with(kept, coverage.withPartialRules(partial), owners.countingOnly(kept));
  }

  private LintResult filter(
      Predicate<Finding> kept, Predicate<Site> sites, FindingOwners remaining) {
    List<Notice> notes = notices.stream().filter(notice -> sites.test(notice.site())).toList();
    return with(withParts(kept), notes, known.filter(kept), guarantees.restrictedTo(sites))
        .with(kept, coverage.restrictedTo(sites, guarantees.pipelines()), remaining);
  }

  /** Returns the findings with only some of their parts, which can be in different files. */
  private List<Finding> withParts(Predicate<Finding> kept) {
    return findings.stream()
        .map(each -> each.unfolded().stream().filter(kept).toList())
        .filter(parts -> !parts.isEmpty())
        .map(Repetitions::folded)
        .sorted()
        .toList();
  }
}
