package dev.eoslint.maven;

import dev.eoslint.analyzer.check.Comparison;
import dev.eoslint.analyzer.fixer.InboxOutcome;
import dev.eoslint.reports.InboxLines;
import dev.eoslint.reports.MavenConsoleLines;
import javax.inject.Inject;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.project.ProjectDependenciesResolver;

/**
 * Adds the class that lets a listener write to its database once. Writes each inbox class that a
 * finding in the built modules names, and adds its table to the schema. It overwrites nothing.
 */
@Mojo(name = "add-inbox", aggregator = true, threadSafe = true)
public final class InboxMojo extends AnalysisMojo {
  private final Build build;

  /** Creates the goal for one build. */
  @Inject
  public InboxMojo(
      MavenSession session, MojoExecution execution, ProjectDependenciesResolver resolver) {
    this.build = new Build(session, execution, resolver);
  }

  @Override
  public void execute() throws MojoExecutionException {
    InboxOutcome outcome = Analyzer.of(build).writeInboxes(options(Comparison.BASELINE));
    ProblemLog problems = new ProblemLog(getLog());
    MavenConsoleLines notices = new MavenConsoleLines(outcome.result());
    outcome.result().failures().forEach(failure -> problems.warn(notices.of(failure)));
    InboxLines lines = new InboxLines(outcome, build.startFolder());
    lines.done().forEach(getLog()::info);
    lines.steps().forEach(problems::warn);
    if (!outcome.failures().isEmpty()) {
      throw new MojoExecutionException(String.join(" ", lines.failures()));
    }
  }
}
