package dev.eoslint.lsp;

import dev.eoslint.analyzer.baseline.BaselineFile;
import dev.eoslint.analyzer.model.Counterexample;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.RelatedSite;
import dev.eoslint.analyzer.source.Folders;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

  private final Analysis analysis;
  private final Documents documents;

  Diagnostics(Analysis analysis, Documents documents) {
    this.analysis = analysis;
    this.documents = documents;
  }

  /** Returns the findings and coverage gaps. */
  Map<Path, List<Diagnostic>> ofSources() {
    Map<Path, List<Diagnostic>> byFile = new HashMap<>();
    for (Finding finding : analysis.result().findings()) {
      listOf(finding.site(), byFile).add(of(finding));
    }
    for (CoverageGap gap : analysis.result().coverage().gaps()) {
      listOf(gap.site(), byFile)
          .add(gap(analysis.rangeOf(gap.site()), severityOf(gap), gap.reason(), gap.remedy()));
    }
    analysis.revisions().forEach((file, revision) -> addIfSavedUnparsed(file, revision, byFile));
    return byFile;
  }

  /** Returns what there is to say about the settings file, the peers and the baseline. */
  Map<Path, List<Diagnostic>> ofSetup() {
    Map<Path, List<Diagnostic>> byFile = new HashMap<>();
    for (Notice error : analysis.setupErrors()) {
      boolean baseline = BaselineFile.isNamed(error.site().file());
      String consequence =
          baseline
              ? "Until this is corrected, the findings that the baseline accepts are shown too."
              : "Until this is corrected, the last valid settings apply, or else the defaults.";
      listOf(error.site(), byFile)
          .add(
              diagnostic(
                  analysis.rangeOf(error.site()),
                  DiagnosticSeverity.Error,
                  baseline ? BASELINE : SETTINGS,
                  lines(error.message(), consequence)));
    }
    for (Notice error : analysis.result().guarantees().neighborhood().notices()) {
      if (error.level() == Notice.Level.INCOMPLETE) {
        listOf(error.site(), byFile)
            .add(
                diagnostic(
                    analysis.rangeOf(error.site()),
                    DiagnosticSeverity.Error,
                    PEER,
                    lines(error.message(), "Until this is corrected, that peer is left out.")));
      }
    }
    for (Notice entry : analysis.result().known().staleEntries()) {
      int line = entry.site().startLine() - 1;
      Range range = new Range(new Position(line, 0), new Position(line + 1, 0));
      Diagnostic stale = diagnostic(range, DiagnosticSeverity.Hint, STALE_ENTRY, entry.message());
      stale.setTags(List.of(DiagnosticTag.Unnecessary));
      listOf(entry.site(), byFile).add(stale);
    }
    return byFile;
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
            analysis.rangeOf(finding.site()),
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
    Location location =
        new Location(documents.uriOf(analysis.pathOf(site)), analysis.rangeOf(site));
    return new DiagnosticRelatedInformation(location, label);
  }

  /**
   * A syntax error is expected while typing. One that is saved may stay, and must not hide a gap.
   */
  private void addIfSavedUnparsed(
      Path file, Revision analyzed, Map<Path, List<Diagnostic>> byFile) {
    Revision current = analyzed.document().current();
    if (current.equals(analyzed) || !concernsKafka(file) || !isOnDisk(file, current)) {
      return;
    }
    current
        .syntaxError()
        .ifPresent(
            error ->
                listOf(error.site(), byFile)
                    .add(
                        gap(
                            current.follow(error.site()),
                            failingSeverity(),
                            "The file cannot be parsed.",
                            "The findings are those of its last version that could.")));
  }

  private static boolean isOnDisk(Path file, Revision revision) {
    try {
      return SourceText.read(file).content().equals(revision.text().content());
    } catch (IOException notSaved) {
      return false;
    }
  }

  private boolean concernsKafka(Path file) {
    return analysis.sourceAt(file).filter(SourceFile::matters).isPresent();
  }

  /** A verdict can have dozens of gaps, and editors keep hints out of their list of problems. */
  private DiagnosticSeverity severityOf(CoverageGap gap) {
    if (!gap.kind().isAdvisory()) {
      return failingSeverity();
    }
    return gap.pipelines().isEmpty() ? DiagnosticSeverity.Information : DiagnosticSeverity.Hint;
  }

  private DiagnosticSeverity failingSeverity() {
    return analysis.settings().failOnGaps()
        ? DiagnosticSeverity.Warning
        : DiagnosticSeverity.Information;
  }

  /** A gap can span a whole class, which is not worth a page of squiggles. */
  private static Diagnostic gap(
      Range range, DiagnosticSeverity severity, String reason, String remedy) {
    boolean oneLine = range.getStart().getLine() == range.getEnd().getLine();
    return diagnostic(
        oneLine ? range : new Range(range.getStart(), range.getStart()),
        severity,
        GAP,
        lines(reason, remedy));
  }

  private List<Diagnostic> listOf(Site site, Map<Path, List<Diagnostic>> byFile) {
    return byFile.computeIfAbsent(analysis.pathOf(site), first -> new ArrayList<>());
  }

  private static Diagnostic diagnostic(
      Range range, DiagnosticSeverity severity, String code, String message) {
    return new Diagnostic(range, message, severity, SOURCE, code);
  }

  private static String lines(String... parts) {
    return Stream.of(parts).filter(part -> !part.isEmpty()).collect(Collectors.joining("\n"));
  }
}
