package dev.eoslint.reports;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.model.Counterexample;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.guarantee.WeakenedGuarantee;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.Notice;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A finding, a coverage gap or a failure of the analysis, for the formats that list them alike.
 *
 * @param name the rule, or the kind of gap or failure
 * @param details further lines, each starting with a label
 */
record Entry(
    Site site, String name, String message, List<String> details, Counterexample counterexample) {

  private static final String GAP = "coverage-gap/";
  private static final String FAILURE = "incomplete-analysis";

  private Entry(Site site, String name, String message, List<String> details) {
    this(site, name, message, details, Counterexample.NONE);
  }

  private static Entry of(Finding finding, SitePaths paths) {
    return new Entry(
        finding.site(),
        finding.rule(),
        finding.message(),
        Wording.details(finding, paths),
        finding.counterexample());
  }

  /** Returns the message of a group, without its fixes. */
  static Entry ofGroup(FindingGroup group, SitePaths paths) {
    Optional<ListenerReview> review = group.review();
    if (review.isPresent()) {
      return new Entry(
          group.site(),
          group.first().rule(),
          group.message(),
          Stream.concat(review.get().lines().stream(), review.get().otherListeners().stream())
              .toList());
    }
    List<String> details = new ArrayList<>();
    String label = group.cause().isPresent() ? "At: " : "Also: ";
    for (Finding member : FindingGroup.listed(group.places())) {
      String message = member.message().equals(group.message()) ? "" : ": " + member.message();
      details.add(label + paths.position(member.site()) + message + group.otherRuleOf(member));
    }
    FindingGroup.countOfUnlisted(group.places())
        .ifPresent(count -> details.add(count + ", which the JSON report lists"));
    if (!group.why().isEmpty()) {
      details.add("Why: " + group.why());
    }
    Background background = Background.brief(group);
    background.related().forEach(place -> details.add(Wording.see(place, paths)));
    return new Entry(
        group.site(), group.first().rule(), group.message(), details, background.steps());
  }

  static List<Entry> findings(List<Finding> findings, Severity severity, SitePaths paths) {
    return findings.stream()
        .filter(finding -> finding.severity() == severity)
        .map(finding -> of(finding, paths))
        .toList();
  }

  /**
   * Returns the guarantees that are weaker than in the merge base.
   *
   * @throws IOException when the merge base cannot be read
   */
  static List<Entry> weakened(LintResult result) throws IOException {
    return result.guarantees().weakened().stream().map(Entry::ofWeakened).toList();
  }

  /** Returns what made the analysis incomplete, as a gap where there is one: it has a remedy. */
  static List<Entry> failures(LintResult result) {
    Map<Site, List<CoverageGap>> gaps =
        result.coverage().failingGaps().stream().collect(Collectors.groupingBy(CoverageGap::site));
    return incomplete(result)
        .flatMap(notice -> {
          List<CoverageGap> here = gaps.getOrDefault(notice.site(), List.of());
          return here.isEmpty() ? Stream.of(ofNotice(notice)) : here.stream().map(Entry::ofGap);
        })
        .distinct()
        .toList();
  }

  /** Returns the baseline entries that fail the run. */
  static List<Entry> failingEntries(LintResult result) {
    return result.failingEntries().stream()
        .map(note ->
            new Entry(
                note.site(),
                "stale-baseline-entry",
                note.message(),
                List.of("Fix: Prune the baseline, and commit the file.")))
        .toList();
  }

  /** Returns the gaps that can fail a run and are not among the {@link #failures}. */
  static List<Entry> failingGaps(LintResult result) {
    return unansweredGaps(result).stream()
        .filter(gap -> !gap.kind().isAdvisory())
        .map(Entry::ofGap)
        .toList();
  }

  /** Returns one entry for each cause of advisory gaps, of which there can be hundreds. */
  static List<Entry> advisoryCauses(LintResult result, SitePaths paths) {
    return causes(
        unansweredGaps(result).stream().filter(gap -> gap.kind().isAdvisory()).toList(), paths);
  }

  /** Returns the gaps that are not among the {@link #failures}. */
  static List<CoverageGap> gaps(LintResult result) {
    Set<Site> failed = incomplete(result).map(Notice::site).collect(Collectors.toSet());
    return result.coverage().gaps().stream()
        .filter(gap -> gap.kind().isAdvisory() || !failed.contains(gap.site()))
        .toList();
  }

  /** Returns the {@link #gaps} without the {@link AnsweredGaps}. */
  static List<CoverageGap> unansweredGaps(LintResult result) {
    AnsweredGaps answered = new AnsweredGaps(result, result.gate().failOnGaps());
    return gaps(result).stream().filter(gap -> !answered.contains(gap)).toList();
  }

  /** Returns the prominent notes. */
  static List<Entry> notes(LintResult result) {
    return result.notices().stream()
        .filter(Notice::isProminent)
        .map(note -> new Entry(note.site(), "note", note.message(), List.of()))
        .toList();
  }

  /** Returns one entry for each cause, with a few of its places. */
  static List<Entry> causes(List<CoverageGap> gaps, SitePaths paths) {
    return GapCause.of(gaps).stream().map(cause -> ofCause(cause, paths)).toList();
  }

  /** Returns the name as people read it. Programs know a gap or a failure by its {@link #name}. */
  String label() {
    if (name.startsWith(GAP)) {
      return "not checked (" + name.substring(GAP.length()) + ")";
    }
    return name.equals(FAILURE) ? "not checked" : name;
  }

  /** Returns position, message, details and steps as printable lines. */
  String text(SitePaths paths) {
    return Stream.of(
            List.of(paths.position(site) + ": " + message),
            details,
            counterexample.isEmpty() ? List.<String>of() : List.of(Steps.TITLE + ":"),
            new Steps(counterexample, site).lines())
        .flatMap(List::stream)
        .map(Printable::oneLine)
        .collect(Collectors.joining("\n"));
  }

  private static Stream<Notice> incomplete(LintResult result) {
    return result.notices().stream().filter(notice -> notice.level() == Notice.Level.INCOMPLETE);
  }

  private static Entry ofWeakened(WeakenedGuarantee change) {
    return new Entry(
        change.site(),
        change.before().label() + " to " + change.after().label(),
        change.pipeline()
            + (change.target().isEmpty() ? "" : " writes to " + change.target())
            + ".",
        change.causes().stream().map(cause -> "Why: " + cause).toList());
  }

  static Entry ofNotice(Notice notice) {
    return new Entry(notice.site(), FAILURE, notice.message(), List.of());
  }

  private static Entry ofCause(GapCause cause, SitePaths paths) {
    List<CoverageGap> shown = cause.examples();
    Entry first = ofGap(shown.get(0));
    List<String> details = new ArrayList<>();
    shown.stream()
        .skip(1)
        .forEach(gap -> details.add("Also: " + paths.position(gap.site()) + ": " + gap.reason()));
    if (shown.size() < cause.gaps().size()) {
      details.add(
          "Also: " + (cause.gaps().size() - shown.size()) + " more, which the JSON report lists.");
    }
    details.addAll(first.details());
    return new Entry(first.site(), first.name(), first.message(), details);
  }

  static Entry ofItems(NamedItems.Group group, Commands commands) {
    return new Entry(
        group.site(),
        "%s (%s)".formatted(group.label(), group.checks()),
        commands.inFix(group.text()),
        List.of());
  }

  static Entry ofGap(CoverageGap gap) {
    return new Entry(
        gap.site(), GAP + Wording.of(gap.kind()), gap.reason(), List.of("Fix: " + gap.remedy()));
  }
}
