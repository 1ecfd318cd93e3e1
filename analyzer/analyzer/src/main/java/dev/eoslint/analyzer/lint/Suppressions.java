package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.lint.suppression.RuleName;
import dev.eoslint.analyzer.lint.suppression.Suppression;
import dev.eoslint.analyzer.rule.Finding;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The suppressions of a run, and which of them silenced something. */
final class Suppressions {

  private final List<Suppression> suppressions;
  private final Set<RuleName> used = new HashSet<>();
  private final List<Finding> open = new ArrayList<>();
  private final List<SuppressedFinding> suppressed = new ArrayList<>();

  /**
   * Creates the suppressions of a run.
   *
   * @param suppressions of several that cover a finding, the first one gives the reason
   */
  Suppressions(List<Suppression> suppressions, RuleCatalogue catalogue) {
    this.suppressions =
        suppressions.stream().map(each -> each.resolved(catalogue::rulesNamed)).toList();
  }

  /** Divides findings into open and suppressed ones and remembers what silenced something. */
  void divide(Collection<Finding> findings) {
    for (Finding finding : findings) {
      add(finding, reasonToSilence(finding));
    }
  }

  /** Adds a finding as suppressed if there is a reason, and else as open. */
  void add(Finding finding, Optional<String> reasonToSilence) {
    reasonToSilence.ifPresentOrElse(
        reason -> suppressed.add(new SuppressedFinding(finding, reason)), () -> open.add(finding));
  }

  void markUsed(RuleName rule) {
    used.add(rule);
  }

  List<Finding> open() {
    return open;
  }

  List<SuppressedFinding> suppressed() {
    return suppressed;
  }

  private Optional<String> reasonToSilence(Finding finding) {
    List<Suppression> covering =
        suppressions.stream().filter(suppression -> suppression.covers(finding)).toList();
    covering.stream()
        .flatMap(suppression -> suppression.rules().stream())
        .filter(rule -> rule.accepts(finding.rule()))
        .forEach(used::add);
    return covering.stream().map(Suppression::reason).findFirst();
  }

  /** Returns all suppressions. */
  List<Suppression> all() {
    return suppressions;
  }

  /** Returns whether {@code rule}, a part of one of the suppressions, silenced something so far. */
  boolean isUsed(RuleName rule) {
    return used.contains(rule);
  }
}
