package dev.eoslint.maven;

import dev.eoslint.analyzer.lint.FailingLevel;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.reports.BuildFailure;
import dev.eoslint.reports.ReportFormat;
import dev.eoslint.reports.ReportOptions;
import dev.eoslint.reports.cache.Transcript;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;

/**
 * Something that the goal logs, writes or fails with. Each is a record of all that it depends on
 * besides the analysis, and so is its own name in the result cache.
 */
sealed interface GoalOutput extends Serializable {

  void render(BuildAnalysis analysis, Transcript to) throws IOException, MojoExecutionException;

  /** A report on all modules, as one part. */
  record ReportFile(ReportFormat format, ReportOptions options) implements GoalOutput {

    @Override
    public void render(BuildAnalysis analysis, Transcript to) throws IOException {
      format.report(options).write(analysis.reported(), to.newPart(format.word()));
    }
  }

  /** The log of one module. */
  record Findings(String module) implements GoalOutput {

    @Override
    public void render(BuildAnalysis analysis, Transcript to) {
      new ModuleLog(to, ModuleLog.PREFIX).write(analysis.reportedBy(module));
    }
  }

  /**
   * The logs of all modules, for a build that ends before some of them.
   *
   * @param withReasons false if Maven skips those modules, which explain their findings in the
   *     build that reaches them
   */
  record AllFindings(boolean withReasons) implements GoalOutput {

    @Override
    public void render(BuildAnalysis analysis, Transcript to) {
      ModuleLog log = new ModuleLog(to, ModuleLog.PREFIX);
      analysis.byModule().forEach(module -> log.write(module, withReasons));
    }
  }

  /** The lines that close the run. */
  record Summary(Optional<Path> report, FailingLevel failOn, String goalPrefix)
      implements GoalOutput {

    @Override
    public void render(BuildAnalysis analysis, Transcript to) {
      new ModuleLog(to, goalPrefix).close(analysis.reported(), analysis.elapsed(), report, failOn);
    }
  }

  /** Why a module fails the build; nothing if it passes. */
  record Failure(
      String module,
      ReportOptions options,
      boolean failOnIncomplete,
      Path report,
      String goalPrefix,
      BuildFailure.Mode mode)
      implements GoalOutput {

    static final String MESSAGE = "message";

    @Override
    public void render(BuildAnalysis analysis, Transcript to) throws MojoExecutionException {
      LintResult result = judged(analysis);
      try {
        new ModuleVerdict(result, options.failOn(), failOnIncomplete, options.failOnGaps())
            .pronounce(() ->
                BuildFailure.inMaven(result, options.failOn(), options.workingFolder())
                    .message(report, analysis.reported(), mode));
      } catch (MojoFailureException failure) {
        to.add(MESSAGE, ModuleLog.withPrefix(String.valueOf(failure.getMessage()), goalPrefix));
      }
    }

    /**
     * Returns what the module reports, or what the build does if only stale baseline entries fail
     * the module. They must not displace the new findings of the modules that Maven then skips.
     */
    private LintResult judged(BuildAnalysis analysis) {
      LintResult own = analysis.reportedBy(module);
      boolean displaces =
          !own.known().failingEntries().isEmpty()
              && !options.failOn().isReachedBy(own)
              && options.failOn().isReachedBy(analysis.reported());
      return displaces ? analysis.reported() : own;
    }
  }
}
