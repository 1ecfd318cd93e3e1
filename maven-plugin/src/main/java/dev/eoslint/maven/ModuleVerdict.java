package dev.eoslint.maven;

import dev.eoslint.analyzer.lint.FailingLevel;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.reports.MavenConsoleLines;
import dev.eoslint.reports.ReportNotWritable;
import dev.eoslint.reports.StaleBaselineFailure;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;

/**
 * Decides whether the goal passes in a module.
 *
 * @param module what the module reports
 * @param failOn the failing level
 * @param failOnIncomplete whether something that was not analysed is a fault
 * @param failOnGaps whether a coverage gap fails the build
 */
record ModuleVerdict(
    LintResult module, FailingLevel failOn, boolean failOnIncomplete, boolean failOnGaps) {

  /**
   * Passes, or throws what ends the build. A fault is told rather than findings, since more
   * findings may be missing because of it.
   *
   * @param onFindings the message for findings that reach the failing level
   * @throws MojoExecutionException when the analysis is incomplete
   * @throws MojoFailureException when findings reach the failing level, or with {@code failOnGaps}
   *     or {@code failOnStaleBaseline}
   */
  void pronounce(Supplier<String> onFindings) throws MojoExecutionException, MojoFailureException {

    MavenConsoleLines lines = new MavenConsoleLines(module);
    if (failOnIncomplete && module.incomplete()) {
      throw new MojoExecutionException(
          listing(
              "The analysis is incomplete, and 'failOnIncomplete' is set:",
              module.failures().stream().map(lines::of)));
    }
    if (failOn.isReachedBy(module)) {
      throw new MojoFailureException(onFindings.get());
    }
    if (failOnGaps && !module.coverage().failingGaps().isEmpty()) {
      throw new MojoFailureException(
          listing(
              "eoslint could not check everything, and 'failOnGaps' is set:",
              module.coverage().failingGaps().stream().map(lines::of)));
    }
    Optional<String> stale = StaleBaselineFailure.inMaven(module);
    if (stale.isPresent()) {
      throw new MojoFailureException(stale.get());
    }
  }

  /** A failure names its causes, since {@code -q} hides the warnings about them. */
  private static String listing(String heading, Stream<String> causes) {
    return causes.collect(Collectors.joining("\n  ", heading + "\n  ", ""));
  }

  /** Ends the build if reports could not be written. That is told rather than any verdict. */
  static void requireReports(List<ReportNotWritable> unwritten) throws MojoExecutionException {
    if (!unwritten.isEmpty()) {
      throw new MojoExecutionException(
          unwritten.stream().map(Throwable::getMessage).collect(Collectors.joining("\n")),
          unwritten.get(0));
    }
  }
}
