package dev.eoslint.lsp;

import dev.eoslint.analyzer.baseline.BaselineFile;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.lint.Gate;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.account.MainCheckAccount;
import dev.eoslint.analyzer.model.Counterexample;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.OpenPlace;
import dev.eoslint.analyzer.rule.RelatedSite;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.rule.SuggestedFix;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.reports.AnsweredGaps;
import dev.eoslint.reports.ListenerReview;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.eclipse.lsp4j.Diagnostic;
import org.eclipse.lsp4j.DiagnosticCodeDescription;
import org.eclipse.lsp4j.DiagnosticRelatedInformation;
import org.eclipse.lsp4j.DiagnosticSeverity;
import org.eclipse.lsp4j.DiagnosticTag;
import org.eclipse.lsp4j.Location;
import org.eclipse.lsp4j.Position;
import org.eclipse.lsp4j.Range;

/** Words an analysis as diagnostics. */
final class Diagnostics {

  private static final String SOURCE = "eoslint";
  private static final String GAP = "coverage-gap";
  private static final String SETTINGS = "invalid-settings";
  private static final String BASELINE = "invalid-baseline";
  private static final String PEER = "invalid-peer";
  private static final String STALE_ENTRY = "stale-baseline-entry";

  /** Findings come before gaps. */
  static final Comparator<Marker> ORDER =
      Comparator.comparing((Marker marker) -> marker.code().equals(GAP))
          .thenComparingInt(marker -> marker.diagnostic().getRange().getStart().getLine())
          .thenComparingInt(marker -> marker.diagnostic().getRange().getStart().getCharacter())
          .thenComparing(Marker::code);

  private final Analysis analysis;
  private final Documents documents;
  private final Places places;

  Diagnostics(Analysis analysis, Documents documents) {
    this.analysis = analysis;
    this.documents = documents;
    this.places = new Places(analysis.revisions(), documents);
  }

  /** Returns a copy of a finished diagnostic, with all its places where they are now. */
  static Marker moved(Marker marker, Places places, Documents documents) {
    Diagnostic old = marker.diagnostic();
    Diagnostic copy =
        diagnostic(
            places.follow(marker.file(), old.getRange()),
            old.getSeverity(),
            marker.code(),
            old.getMessage().getLeft());
    copy.setCodeDescription(old.getCodeDescription());
    if (old.getRelatedInformation() != null) {
      List<DiagnosticRelatedInformation> related = new ArrayList<>();
      for (DiagnosticRelatedInformation each : old.getRelatedInformation()) {
        Path file = FileUris.toPath(each.getLocation().getUri()).orElseThrow();
        Location now =
            new Location(documents.uriOf(file), places.follow(file, each.getLocation().getRange()));
        related.add(new DiagnosticRelatedInformation(now, each.getMessage()));
      }
      copy.setRelatedInformation(related);
    }
    return new Marker(marker.file(), copy);
  }

  /** Returns the findings, the reviews of listeners, and the coverage gaps. */
  List<Marker> ofSources() {
    LintResult result = analysis.result();
    Predicate<Finding> inReview =
        ListenerReview.infosIn(result).or(finding -> finding.fixDetails().place().isPresent());
    List<Marker> markers = new ArrayList<>();
    for (Finding finding : result.findings()) {
      if (!finding.unfolded().stream().allMatch(inReview)) {
        markers.add(
            new Marker(
                analysis.pathOf(finding.site()),
                of(finding),
                Optional.of(new Marker.Origin(analysis, finding)),
                Optional.empty()));
      }
    }
    Set<Site> reviewed = new HashSet<>();
    for (ListenerReview review : ListenerReview.allIn(result)) {
      markers.add(of(new Marker.Review(analysis, review)));
      review.calls().forEach(call -> reviewed.add(call.site()));
    }
    AnsweredGaps answered = new AnsweredGaps(result, analysis.settings().gate().failOnGaps());
    for (CoverageGap gap : result.coverage().gaps()) {
      if (!answered.contains(gap) && !(gap.kind().isAdvisory() && reviewed.contains(gap.site()))) {
        markers.add(
            at(gap.site(), gap(rangeOf(gap.site()), severityOf(gap), gap.reason(), gap.remedy())));
      }
    }
    analysis
        .revisions()
        .forEach((file, revision) -> savedUnparsed(file, revision).ifPresent(markers::add));
    return markers;
  }

  /** Returns what is wrong with the settings file, the peers and the baseline. */
  List<Marker> ofSetupErrors() {
    List<Marker> markers = new ArrayList<>();
    for (Notice error : analysis.setupErrors()) {
      boolean baseline = BaselineFile.isNamed(error.site().file());
      String consequence =
          baseline
              ? "Until this is corrected, the findings that the baseline accepts are shown too."
              : "Until this is corrected, the last valid settings apply, or else the defaults.";
      markers.add(
          at(
              error.site(),
              diagnostic(
                  rangeOf(error.site()),
                  DiagnosticSeverity.Error,
                  baseline ? BASELINE : SETTINGS,
                  lines(error.message(), consequence))));
    }
    for (Notice error : analysis.result().guarantees().neighborhood().notices()) {
      if (error.level() == Notice.Level.INCOMPLETE) {
        markers.add(
            at(
                error.site(),
                diagnostic(
                    rangeOf(error.site()),
                    DiagnosticSeverity.Error,
                    PEER,
                    lines(error.message(), "Until this is corrected, that peer is left out."))));
      }
    }
    return markers;
  }

  List<Marker> ofStaleEntries() {
    List<Marker> markers = new ArrayList<>();
    List<Notice> failing = analysis.result().failingEntries();
    for (Notice entry :
        Stream.concat(analysis.result().known().staleEntries().stream(), failing.stream())
            .distinct()
            .toList()) {
      int line = entry.site().startLine() - 1;
      Range range = new Range(new Position(line, 0), new Position(line + 1, 0));
      DiagnosticSeverity severity =
          failing.contains(entry) ? DiagnosticSeverity.Warning : DiagnosticSeverity.Hint;
      Diagnostic stale = diagnostic(range, severity, STALE_ENTRY, entry.message());
      stale.setTags(List.of(DiagnosticTag.Unnecessary));
      markers.add(at(entry.site(), stale));
    }
    return markers;
  }

  /** Returns one diagnostic at the listener. It is as severe as its places are for a build. */
  private Marker of(Marker.Review review) {
    ListenerReview places = review.places();
    Site listener = places.heading().site();
    Severity severity =
        analysis.result().unfolded().stream()
            .filter(it ->
                it.fixDetails().place().map(OpenPlace::listener).equals(Optional.of(listener)))
            .map(Finding::severity)
            .max(Comparator.naturalOrder())
            .orElse(Severity.INFO);
    List<RelatedSite> related =
        places.calls().stream().map(it -> new RelatedSite(it.site(), it.place().reason())).toList();
    String fix = review.fixes().stream().map(SuggestedFix::text).collect(Collectors.joining(" "));
    Diagnostic diagnostic =
        of(
            new Finding(
                MainCheckAccount.RULE,
                severity,
                Confidence.HIGH,
                "",
                listener,
                related,
                List.of()));
    diagnostic.setMessage(
        lines(
            places.heading().message(), String.join(" ", places.otherListeners()), "Fix: " + fix));
    return new Marker(analysis.pathOf(listener), diagnostic, Optional.empty(), Optional.of(review));
  }

  Diagnostic of(Finding finding) {
    DiagnosticSeverity severity =
        switch (finding.severity()) {
          case ERROR -> DiagnosticSeverity.Error;
          case WARNING -> DiagnosticSeverity.Warning;
          case INFO -> DiagnosticSeverity.Information;
        };
    String fix = finding.fix().isEmpty() ? "" : "Fix: " + finding.fix();
    Diagnostic diagnostic =
        diagnostic(
            rangeOf(finding.site()),
            severity,
            finding.rule(),
            lines(finding.message(), finding.why(), fix));
    diagnostic.setRelatedInformation(
        Stream.of(numbered(finding.counterexample()), finding.related(), finding.path())
            .flatMap(List::stream)
            .map(related -> related(related, finding))
            .toList());
    analysis
        .result()
        .docsUrl()
        .map(url -> new DiagnosticCodeDescription(url.pageOf(finding.rule())))
        .ifPresent(diagnostic::setCodeDescription);
    return diagnostic;
  }

  /** The numbers tell the order, also in an editor that sorts related places by position. */
  private static List<RelatedSite> numbered(Counterexample counterexample) {
    List<Counterexample.Step> steps = counterexample.steps();
    return IntStream.range(0, steps.size())
        .mapToObj(i -> new RelatedSite(steps.get(i).site(), (i + 1) + ". " + steps.get(i).text()))
        .toList();
  }

  /** An editor cannot open a place in a jar, so the label names it and leads to the finding. */
  private DiagnosticRelatedInformation related(RelatedSite related, Finding finding) {
    Site site = related.site();
    String label = related.label();
    Optional<String> jar = site.library();
    if (jar.isPresent()) {
      label += " (%s:%s in %s)".formatted(Folders.name(site.file()), site.startLine(), jar.get());
      site = finding.site();
    }
    Location location = new Location(documents.uriOf(analysis.pathOf(site)), rangeOf(site));
    return new DiagnosticRelatedInformation(location, label);
  }

  /**
   * A syntax error is expected while typing. One that is saved may stay, and must not hide a gap.
   */
  private Optional<Marker> savedUnparsed(Path file, Revision analyzed) {
    Revision current = analyzed.document().current();
    if (current.equals(analyzed) || !concernsKafka(file) || !current.isSavedAt(file)) {
      return Optional.empty();
    }
    return current
        .syntaxError()
        .map(error ->
            new Marker(
                file,
                gap(
                    current.follower().apply(Positions.range(error.site())),
                    warningIf(analysis.settings().gate().failOnIncomplete().orElse(true)),
                    "The file cannot be parsed.",
                    "The findings are those of its last version that could.")));
  }

  private boolean concernsKafka(Path file) {
    return analysis.sourceAt(file).filter(SourceFile::matters).isPresent();
  }

  /** A verdict can have dozens of gaps, and editors keep hints out of their list of problems. */
  private DiagnosticSeverity severityOf(CoverageGap gap) {
    if (!gap.kind().isAdvisory()) {
      Gate gate = analysis.settings().gate();
      return warningIf(
          gate.fails(gap)
              || gate.failingFaults(analysis.result()).stream()
                  .anyMatch(fault -> fault.site().equals(gap.site())));
    }
    return gap.pipelines().isEmpty() ? DiagnosticSeverity.Information : DiagnosticSeverity.Hint;
  }

  private static DiagnosticSeverity warningIf(boolean failsBuild) {
    return failsBuild ? DiagnosticSeverity.Warning : DiagnosticSeverity.Information;
  }

  /** A gap can span a whole class, which is not worth a page of squiggles. */
  private static Diagnostic gap(
      Range range, DiagnosticSeverity severity, String reason, String remedy) {
    boolean oneLine = range.getStart().getLine() == range.getEnd().getLine();
    return diagnostic(
        oneLine ? range : new Range(range.getStart(), range.getStart()),
        severity,
        GAP,
        lines("Not checked: " + reason, remedy));
  }

  private Marker at(Site site, Diagnostic diagnostic) {
    return new Marker(analysis.pathOf(site), diagnostic);
  }

  private Range rangeOf(Site site) {
    return places.follow(analysis.pathOf(site), Positions.range(site));
  }

  private static Diagnostic diagnostic(
      Range range, DiagnosticSeverity severity, String code, String message) {
    return new Diagnostic(range, message, severity, SOURCE, code);
  }

  private static String lines(String... parts) {
    return Stream.of(parts).filter(part -> !part.isEmpty()).collect(Collectors.joining("\n"));
  }
}
