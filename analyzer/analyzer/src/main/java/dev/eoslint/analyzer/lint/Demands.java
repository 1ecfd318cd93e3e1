package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.model.Demand;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.FlowTrait;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.Needs;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleDescription;
import dev.eoslint.analyzer.rule.Severity;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Works out which flows a run must search to give exactly the findings that it asks for. */
record Demands(Map<String, Rule> rules, List<RuleDescription> active, LintSettings settings) {

  /**
   * Returns the flows that the active rules need.
   *
   * @param promised whether a comment or a setting promises a guarantee
   */
  Demand initial(boolean promised) {
    if ((wantsInfos() && !settings.selective())
        || promised
        || settings.strict()
        || settings.gate().failOnGaps()
        || names().anyMatch(this::isRaised)) {
      return Demand.EVERYTHING;
    }
    return new Demand(
        names()
            .flatMap(rule -> needsOf(rule, wantsInfosOf(rule)).stream())
            .collect(Collectors.toSet()),
        Set.of());
  }

  /**
   * Adds the flows that run the code of a finding. A helper that several listeners share has one
   * finding, and what each of them does there decides its severity and its related places.
   */
  Demand widened(Demand demand, List<Finding> findings, List<Flow> flows) {
    List<Finding> wanted =
        findings.stream()
            .filter(finding -> finding.severity().isAtLeast(settings.minimumSeverity()))
            .filter(finding -> finding.severity() != Severity.INFO || wantsInfosOf(finding.rule()))
            .filter(finding -> !needsOf(finding.rule(), true).isEmpty())
            .toList();
    return demand.and(
        flows.stream()
            .filter(flow -> !flow.review().isSearched())
            .filter(flow -> wanted.stream().anyMatch(finding -> mayChange(flow, finding)))
            .map(Flow::entry)
            .toList());
  }

  private boolean mayChange(Flow unsearched, Finding finding) {
    Site place = finding.site();
    // Most listeners share settings and helpers, but few are of the kind that a rule reads.
    return FlowPlaces.isWorkOf(place, unsearched)
        || (!Collections.disjoint(needsOf(finding.rule(), true), unsearched.review().unsearched())
            && FlowPlaces.bearsOn(place, unsearched));
  }

  /** Returns the rules that could have more findings in the flows that were not searched. */
  Set<String> unfinished(List<Flow> flows) {
    Set<FlowTrait> skipped =
        flows.stream()
            .flatMap(flow -> flow.review().unsearched().stream())
            .collect(Collectors.toSet());
    return names()
        .filter(rule -> !Collections.disjoint(needsOf(rule, true), skipped))
        .collect(Collectors.toSet());
  }

  /**
   * Returns whether an info lacks a counterexample only because its flows were not searched. The
   * search might refute it, as by finding a duplicate check, so it is not reported.
   */
  static boolean awaitsSearch(Finding finding, List<Flow> flows) {
    if (finding.severity() != Severity.INFO
        || !finding.evidence().equals(Optional.of(EvidenceClass.UNCONFIRMED))) {
      return false;
    }
    List<Flow> running =
        flows.stream().filter(flow -> FlowPlaces.isWorkOf(finding.site(), flow)).toList();
    return !running.isEmpty() && running.stream().noneMatch(flow -> flow.review().isSearched());
  }

  private boolean wantsInfos() {
    return settings.minimumSeverity() == Severity.INFO
        && (settings.searchesForInfos()
            || settings.gate().failOn().lowestToActOn() == Severity.INFO);
  }

  /** Returns whether a rule's infos are asked for, as they are if the settings turn it on. */
  private boolean wantsInfosOf(String rule) {
    return wantsInfos()
        || (settings.minimumSeverity() == Severity.INFO && chosen(rule).anyMatch(RuleSetting::on));
  }

  private Stream<String> names() {
    return active.stream().map(RuleDescription::name);
  }

  /** A chosen severity also holds for the findings that the rule would give as infos. */
  private boolean isRaised(String rule) {
    return chosen(rule)
        .flatMap(setting -> setting.severity().stream())
        .anyMatch(severity -> severity.isAtLeast(Severity.WARNING));
  }

  /** Returns what the settings say about a rule, for the whole project or for some paths. */
  private Stream<RuleSetting> chosen(String rule) {
    return Stream.concat(
            Stream.of(settings.rules()), settings.overrides().stream().map(PathOverride::rules))
        .flatMap(chosen -> Stream.ofNullable(chosen.get(rule)));
  }

  /** The rules on suppressions and promises are not among {@code rules}, and read no flows. */
  private List<FlowTrait> needsOf(String name, boolean withInfos) {
    Rule rule = rules.get(name);
    if (rule == null) {
      return List.of();
    }
    Needs needs = rule.getClass().getAnnotation(Needs.class);
    return needs == null
        ? List.of(FlowTrait.values())
        : Stream.concat(
                Stream.of(needs.value()), withInfos ? Stream.of(needs.forInfos()) : Stream.empty())
            .toList();
  }
}
