package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.lint.account.CheckedItem;
import dev.eoslint.analyzer.lint.account.MainCheckAccount;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.Notice;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides what fails a run, for the command, the build plugins, the reports and the editor.
 *
 * <p>An option that is not set fails on what may hide a mistake. With {@code true} it fails on all
 * of its kind, and with {@code false} on nothing.
 *
 * @param failOn the lowest severity that fails
 * @param failOnGaps whether coverage gaps that are not advisory fail
 * @param failOnUnchecked the option for places that a main check could not decide
 * @param failOnStaleBaseline the option for baseline entries that need pruning
 * @param failOnIncomplete the option for files that could not be analyzed
 */
public record Gate(
    FailingLevel failOn,
    boolean failOnGaps,
    Optional<Boolean> failOnUnchecked,
    Optional<Boolean> failOnStaleBaseline,
    Optional<Boolean> failOnIncomplete) {

  /** The gate of a project that sets no option. */
  public static final Gate DEFAULT =
      new Gate(FailingLevel.WARNING, false, Optional.empty(), Optional.empty(), Optional.empty());

  /** How a run ends. Of several reasons to fail, the first one here is given. */
  public enum Verdict {
    /** It comes first, since findings may be missing because of it. */
    INCOMPLETE,
    FINDINGS,
    GAPS,
    STALE_BASELINE,
    PASSED
  }

  /** Returns this gate with another failing level. */
  public Gate withFailOn(FailingLevel level) {
    return new Gate(level, failOnGaps, failOnUnchecked, failOnStaleBaseline, failOnIncomplete);
  }

  /** Returns this gate with {@code failOnGaps} set. */
  public Gate withFailOnGaps(boolean on) {
    return new Gate(failOn, on, failOnUnchecked, failOnStaleBaseline, failOnIncomplete);
  }

  /** Returns this gate with {@code failOnUnchecked} set. */
  public Gate withFailOnUnchecked(boolean on) {
    return new Gate(failOn, failOnGaps, Optional.of(on), failOnStaleBaseline, failOnIncomplete);
  }

  /** Returns this gate with {@code failOnStaleBaseline} set. */
  public Gate withFailOnStaleBaseline(boolean on) {
    return new Gate(failOn, failOnGaps, failOnUnchecked, Optional.of(on), failOnIncomplete);
  }

  /** Returns this gate with {@code failOnIncomplete} set. */
  public Gate withFailOnIncomplete(boolean on) {
    return new Gate(failOn, failOnGaps, failOnUnchecked, failOnStaleBaseline, Optional.of(on));
  }

  /** Returns how a run with this result ends. */
  public Verdict verdictOn(LintResult result) {
    if (!failingFaults(result).isEmpty()) {
      return Verdict.INCOMPLETE;
    } else if (result.findings().stream().anyMatch(this::fails)) {
      return Verdict.FINDINGS;
    } else if (result.coverage().gaps().stream().anyMatch(this::fails)) {
      return Verdict.GAPS;
    }
    return failingEntries(result.known()).isEmpty() ? Verdict.PASSED : Verdict.STALE_BASELINE;
  }

  /** Returns whether an open finding fails the run. */
  public boolean fails(Finding finding) {
    return failOn.includes(finding.severity());
  }

  /** Returns whether a coverage gap fails the run. */
  public boolean fails(CoverageGap gap) {
    return failOnGaps && !gap.kind().isAdvisory();
  }

  /**
   * Returns the files that could not be analyzed, and the internal errors, that fail the run. By
   * default, that is all but the files that a comment accepts as not checked.
   */
  public List<Notice> failingFaults(LintResult result) {
    if (failOnIncomplete.isPresent()) {
      return failOnIncomplete.get() ? result.failures() : List.of();
    }
    Set<Site> accepted =
        result.suppressed().stream()
            .map(SuppressedFinding::finding)
            .filter(finding -> finding.rule().equals(MainCheckAccount.RULE))
            .map(Finding::site)
            .collect(Collectors.toSet());
    return result.failures().stream().filter(fault -> !accepted.contains(fault.site())).toList();
  }

  /**
   * Returns the baseline entries that fail the run. By default, those are the entries whose mistake
   * is fixed and would fail if it came back, since they would then accept it.
   */
  public List<Notice> failingEntries(KnownFindings known) {
    if (failOnStaleBaseline.isPresent()) {
      return failOnStaleBaseline.get() ? known.entriesToPrune() : List.of();
    }
    return known.fixedEntries().entrySet().stream()
        .filter(entry -> failOn.includes(entry.getValue()))
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }

  /** Returns whether a place that was not checked is a finding. */
  public boolean reportsUnchecked() {
    return failOnUnchecked.orElse(true);
  }

  /** Returns whether such a place is only named, because the code visibly applies the cure. */
  boolean spares(CheckedItem item) {
    return failOnUnchecked.isEmpty() && item.cureSeen();
  }

  /**
   * Returns the severity that {@code failOnUnchecked: true} gives all such findings. Without it,
   * they are at most warnings, so that {@code failOn: error} fails on no mere doubt.
   */
  Optional<Severity> severityOfUnchecked() {
    return failOnUnchecked.filter(on -> on).map(on -> Severity.ERROR);
  }
}
