package dev.eoslint.maven;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.source.path.FileNames;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The analysis of the whole build, and what each module reports of it. */
final class BuildAnalysis {

  private final LintResult result;
  private final Reactor reactor;
  private final Duration elapsed;

  /**
   * Creates an analysis.
   *
   * @param result what the run found, also in modules that are not built
   * @param elapsed how long the run took
   */
  BuildAnalysis(LintResult result, Reactor reactor, Duration elapsed) {
    this.result = result;
    this.reactor = reactor;
    this.elapsed = elapsed;
  }

  /** Returns how long the run took. */
  Duration elapsed() {
    return elapsed;
  }

  /** Returns all that the run found, also in modules that are not built. */
  LintResult whole() {
    return result;
  }

  /** Returns what all modules together report. */
  LintResult reported() {
    return only(reporter -> true);
  }

  /** Returns what the module with this id reports. */
  LintResult reportedBy(String moduleId) {
    return only(reporter -> reporter.id().equals(moduleId));
  }

  /** Returns the ids of the modules that report, in build order. */
  List<String> reporters() {
    return reactor.reporters().stream().map(BuildModule::id).toList();
  }

  private LintResult only(Predicate<BuildModule> reporters) {
    return result.restrictedTo(
        finding -> reportersOf(finding).stream().anyMatch(reporters),
        site -> reporterOf(site).filter(reporters).isPresent(),
        place ->
            result.owners().uncheckedFor(place).stream()
                .flatMap(folder -> reactor.reporterOf(locate(folder)).stream())
                .anyMatch(reporters));
  }

  private List<BuildModule> reportersOf(Finding finding) {
    return concernsWholeRun(finding.site())
        ? reactor.firstReporter().stream().toList()
        : reactor.reportersOf(
            locate(finding.site().file()),
            result.owners().harmedBy(finding).stream().map(this::locate).toList());
  }

  private Optional<BuildModule> reporterOf(Site site) {
    return concernsWholeRun(site)
        ? reactor.firstReporter()
        : reactor.reporterOf(locate(site.file()));
  }

  private Path locate(String path) {
    return FileNames.resolve(result.root(), path).normalize();
  }

  /** What concerns the whole run belongs to no module, but must not be lost. */
  private boolean concernsWholeRun(Site site) {
    // The map of a peer can lie in any module, or outside the project.
    boolean ofPeer =
        result.guarantees().neighborhood().notices().stream()
            .anyMatch(notice -> notice.site().equals(site));
    return site.file().equals(".") || ofPeer;
  }
}
