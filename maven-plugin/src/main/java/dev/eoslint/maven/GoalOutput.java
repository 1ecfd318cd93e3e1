package dev.eoslint.maven;

import dev.eoslint.analyzer.lint.Gate;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.reports.BuildFailure;
import dev.eoslint.reports.ReportFormat;
import dev.eoslint.reports.ReportOptions;
import dev.eoslint.reports.cache.Transcript;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * Something that the goal logs, writes or fails with. Each is a record of all that it depends on
 * besides the analysis, and so is its own name in the result cache.
 */
sealed interface GoalOutput extends Serializable {

  void render(BuildAnalysis analysis, Transcript to) throws IOException;

  /** Nothing. Every check asks for it, so it shows that a result is in the cache. */
  record Checked() implements GoalOutput {
    @Override
    public void render(BuildAnalysis analysis, Transcript to) {}
  }

  /** A report on all modules, as one part. */
  record ReportFile(ReportFormat format, ReportOptions options, ModuleOptions gate)
      implements GoalOutput {

    @Override
    public void render(BuildAnalysis analysis, Transcript to) throws IOException {
      format.report(options).write(gate.over(analysis.reported()), to.newPart(format.word()));
    }
  }

  /** The log of one module. */
  record Findings(String module, ModuleOptions gate) implements GoalOutput {

    @Override
    public void render(BuildAnalysis analysis, Transcript to) {
      new ModuleLog(to, ModuleLog.PREFIX).write(gate.over(analysis.reportedBy(module)));
    }
  }

  /**
   * The logs of all modules, for a build that ends before some of them.
   *
   * @param otherGates the options of the modules that have passed with other ones, by their ids
   * @param withReasons false if Maven skips those modules, which explain their findings in the
   *     build that reaches them
   */
  record AllFindings(ModuleOptions gate, Map<String, ModuleOptions> otherGates, boolean withReasons)
      implements GoalOutput {

    @Override
    public void render(BuildAnalysis analysis, Transcript to) {
      ModuleLog log = new ModuleLog(to, ModuleLog.PREFIX);
      for (String module : analysis.reporters()) {
        LintResult judged = otherGates.getOrDefault(module, gate).over(analysis.reportedBy(module));
        log.write(judged, withReasons, /* buildFails= */ true);
      }
    }
  }

  /** The lines that close the run. */
  record Summary(Optional<Path> report, ModuleOptions gate, String goalPrefix)
      implements GoalOutput {

    @Override
    public void render(BuildAnalysis analysis, Transcript to) {
      new ModuleLog(to, goalPrefix)
          .close(gate.over(analysis.reported()), analysis.elapsed(), report);
    }
  }

  /** Why a module fails the build; nothing if it passes. */
  record Failure(
      String module,
      ModuleOptions gate,
      Path workingFolder,
      Path report,
      String goalPrefix,
      boolean failFast)
      implements GoalOutput {

    static final String MESSAGE = "message";

    @Override
    public void render(BuildAnalysis analysis, Transcript to) {
      LintResult own = gate.over(analysis.reportedBy(module));
      LintResult build = gate.over(analysis.reported());
      // Stale entries must not displace the new findings of the modules that Maven then skips.
      boolean displaces =
          own.verdict() == Gate.Verdict.STALE_BASELINE && build.verdict() == Gate.Verdict.FINDINGS;
      BuildFailure.inMaven(displaces ? build : own, workingFolder)
          .message(report, build, failFast)
          .ifPresent(message -> to.add(MESSAGE, ModuleLog.withPrefix(message, goalPrefix)));
    }
  }
}
