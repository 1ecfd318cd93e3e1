package dev.eoslint.maven;

import dev.eoslint.analyzer.check.BaselineUpdate;
import dev.eoslint.analyzer.check.Comparison;
import dev.eoslint.reports.MavenConsoleLines;
import dev.eoslint.reports.Printable;
import javax.inject.Inject;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.project.ProjectDependenciesResolver;

/**
 * Accepts the findings that fail <code>check</code>, so that only new ones do. Writes <code>
 * .eoslint-baseline.jsonl</code> in the root of the project; commit that file. The entries of
 * modules that are skipped or not built, and of rules that do not run, are kept.
 */
@Mojo(name = "baseline", aggregator = true, threadSafe = true)
public final class BaselineMojo extends ActionMojo {

  private final Build build;

  /**
   * Removes stale entries and updates the others, but adds none.
   *
   * @since 0.1.0
   */
  @Parameter(property = "eoslint.baseline.prune", defaultValue = "false")
  private boolean prune;

  /** Creates the goal for one build. */
  @Inject
  public BaselineMojo(
      MavenSession session, MojoExecution execution, ProjectDependenciesResolver resolver) {
    this.build = new Build(session, execution, resolver);
  }

  @Override
  public void execute() throws MojoExecutionException {
    BaselineUpdate update =
        Analyzer.of(build).updateBaseline(options(Comparison.BASELINE), failOn(), prune);
    ProblemLog problems = new ProblemLog(getLog());
    MavenConsoleLines lines = new MavenConsoleLines(update.result());
    update.result().failures().forEach(failure -> problems.warn(lines.of(failure)));
    update.warnings().forEach(warning -> problems.warn(Printable.lines(warning)));
    getLog().info(Printable.lines(update.summary()));
  }
}
