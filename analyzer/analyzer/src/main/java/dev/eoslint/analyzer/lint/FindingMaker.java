package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.lint.account.MainCheckAccount;
import dev.eoslint.analyzer.model.Counterexample;
import dev.eoslint.analyzer.model.EvidenceClass;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.EvidenceTable;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.RelatedSite;
import dev.eoslint.analyzer.rule.RuleDescription;
import dev.eoslint.analyzer.rule.Severity;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Turns what a rule says into findings.
 *
 * @param isPromised whether a problem concerns a pipeline with a promise, which is checked strictly
 */
record FindingMaker(LintSettings settings, Predicate<Problem> isPromised) {

  /** Gives the severities that a baseline records, which no option of the gate changes. */
  static final FindingMaker BY_DEFAULT =
      new FindingMaker(
          LintSettings.defaults().withGate(gate -> gate.withFailOnUnchecked(true)),
          problem -> false);

  private static final int MOST_LINES = 20;

  private static final String LOWERED = "Strict mode makes this a warning.";
  private static final String UNPROVEN = "So it is only an info. Strict mode makes it a warning.";

  private static final Comparator<Finding> WORST_FIRST =
      Comparator.comparing(Finding::site)
          .thenComparing(Finding.WORST_FIRST)
          .thenComparing(Finding::confidence, Comparator.reverseOrder())
          .thenComparing(Comparator.naturalOrder());

  /**
   * Returns one finding for each place. Of several problems in one place the worst speaks, and the
   * related places of the others are added to its own. If it has no counterexample, the next one's
   * serves.
   */
  List<Finding> findings(RuleDescription rule, Collection<Problem> problems) {
    Map<Site, Finding> bySite = new LinkedHashMap<>();
    problems.stream()
        .map(problem -> finding(rule, problem))
        .sorted(WORST_FIRST)
        .forEach(finding -> bySite.merge(finding.site(), finding, FindingMaker::merged));
    return List.copyOf(bySite.values());
  }

  private Finding finding(RuleDescription rule, Problem problem) {
    Optional<Severity> chosen =
        settings
            .severityIn(rule.name(), problem.site().file())
            .or(() ->
                settings
                    .gate()
                    .severityOfUnchecked()
                    .filter(any -> rule.name().equals(MainCheckAccount.RULE)));
    Severity strict = chosen.or(problem::severity).orElse(rule.severity());
    boolean lowered = chosen.isEmpty() && strict == Severity.WARNING && isLowered(problem);
    return new Finding(
        rule.name(),
        lowered ? Severity.INFO : strict,
        problem.confidence().orElse(rule.confidence()),
        problem.message(),
        problem.site(),
        problem.related(),
        problem.path(),
        lowered ? (problem.why() + " " + whyLowered(problem)).strip() : problem.why(),
        problem.fix(),
        problem.counterexample(),
        List.of(),
        problem.evidence(),
        lowered,
        problem.circumstances(),
        problem.fixDetails());
  }

  private static String whyLowered(Problem problem) {
    return problem.evidence().equals(Optional.of(EvidenceClass.UNPROVEN)) ? UNPROVEN : LOWERED;
  }

  private boolean isLowered(Problem problem) {
    return !settings.strict()
        && problem.evidence().map(EvidenceTable::severityOf).equals(Optional.of(Severity.INFO))
        && !isPromised.test(problem);
  }

  private static Finding merged(Finding worst, Finding other) {
    List<RelatedSite> related = new ArrayList<>(worst.related());
    Stream.concat(other.related().stream(), otherCaller(worst, other).stream())
        .filter(place -> !related.contains(place))
        .forEach(related::add);
    return with(
        worst,
        related,
        worst.counterexample().isEmpty() ? other.counterexample() : worst.counterexample());
  }

  /**
   * Returns the call that brings another problem to the same line of a helper. Without it, that
   * problem would only show once the first is fixed.
   */
  private static Optional<RelatedSite> otherCaller(Finding worst, Finding other) {
    return other.path().stream()
        .reduce((outer, inner) -> inner)
        .map(RelatedSite::site)
        .filter(call -> worst.path().stream().noneMatch(step -> step.site().equals(call)))
        .map(call -> new RelatedSite(call, "another call that has a problem here"));
  }

  /** Returns the first of some findings, with the places of the others. */
  static Finding folded(List<Finding> parts) {
    Finding first = parts.get(0);
    List<Site> others = parts.stream().skip(1).map(Finding::site).sorted().toList();
    if (others.isEmpty()) {
      return first;
    }
    List<RelatedSite> related = new ArrayList<>(first.related());
    related.removeIf(place -> others.contains(place.site()));
    others.forEach(site -> related.add(new RelatedSite(site, "it also applies here")));
    // Some formats have no related places.
    String also = " It also applies to %s.".formatted(named(others, first.site().file()));
    return first.retold(related, (first.why() + also).strip(), first.counterexample(), parts);
  }

  /** A few lines of the finding's own file are listed, and other places are counted. */
  private static String named(List<Site> places, String file) {
    List<String> lines = places.stream().map(site -> "" + site.startLine()).distinct().toList();
    if (lines.size() <= MOST_LINES && places.stream().allMatch(site -> site.file().equals(file))) {
      return (lines.size() > 1 ? "lines " : "line ") + String.join(", ", lines);
    }
    return places.size() + (places.size() > 1 ? " other places" : " other place");
  }

  /** Returns {@code finding} with other related places and another counterexample. */
  static Finding with(Finding finding, List<RelatedSite> related, Counterexample run) {
    return finding.retold(related, finding.why(), run, finding.parts());
  }
}
