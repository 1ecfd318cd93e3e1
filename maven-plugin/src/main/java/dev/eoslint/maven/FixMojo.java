package dev.eoslint.maven;

import dev.eoslint.analyzer.check.Comparison;
import dev.eoslint.analyzer.fixer.FixOutcome;
import dev.eoslint.reports.FixLines;
import dev.eoslint.reports.MavenConsoleLines;
import dev.eoslint.reports.UnifiedDiff;
import java.util.Optional;
import javax.inject.Inject;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.project.ProjectDependenciesResolver;

/**
 * Applies the safe automatic fixes of what fails the build, in the modules that are built. It fails
 * only if a file could not be written; <code>check</code> reports the findings that remain.
 */
@Mojo(name = "fix", aggregator = true, threadSafe = true)
public final class FixMojo extends ActionMojo {

  private final Build build;

  /**
   * Also applies the fixes that reach other clients or need a decision.
   *
   * @since 0.1.0
   */
  @Parameter(property = "eoslint.fix.unsafe", defaultValue = "false")
  private boolean unsafe;

  /**
   * Logs the changes as a unified diff, and writes nothing.
   *
   * @since 0.1.0
   */
  @Parameter(property = "eoslint.fix.diff", defaultValue = "false")
  private boolean diff;

  /**
   * Also fixes the findings that the baseline accepts.
   *
   * @since 0.1.0
   */
  @Parameter(property = "eoslint.noBaseline", defaultValue = "false")
  private boolean noBaseline;

  /** Creates the goal for one build. */
  @Inject
  public FixMojo(
      MavenSession session, MojoExecution execution, ProjectDependenciesResolver resolver) {
    this.build = new Build(session, execution, resolver);
  }

  @Override
  public void execute() throws MojoExecutionException {
    AnalysisOptions options = options(new Comparison(!noBaseline, Optional.empty()));
    FixOutcome outcome = Analyzer.of(build).fix(options, failOn(), unsafe, diff);
    if (diff) {
      outcome.changes().stream()
          .flatMap(change -> new UnifiedDiff(change).text().lines())
          .forEach(getLog()::info);
    }
    ProblemLog problems = new ProblemLog(getLog());
    MavenConsoleLines notices = new MavenConsoleLines(outcome.remaining());
    outcome.remaining().failures().forEach(failure -> problems.warn(notices.of(failure)));
    FixLines lines = new FixLines(outcome, !diff, build.startFolder());
    lines.fixed().forEach(getLog()::info);
    lines.notFixed().forEach(problems::warn);
    getLog().info(lines.summary());
    if (!outcome.failures().isEmpty()) {
      throw new MojoExecutionException(String.join(" ", lines.failures()));
    }
  }
}
