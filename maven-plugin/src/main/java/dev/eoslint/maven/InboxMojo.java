package dev.eoslint.maven;

import dev.eoslint.analyzer.check.Comparison;
import dev.eoslint.analyzer.fixer.InboxOutcome;
import dev.eoslint.reports.InboxLines;
import dev.eoslint.reports.MavenConsoleLines;
import java.util.Optional;
import javax.inject.Inject;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.project.ProjectDependenciesResolver;
import org.jspecify.annotations.Nullable;

/**
 * Adds the class that lets a listener write to its database once. Writes each inbox class that a
 * finding in the built modules names, and prints the statements that create its table. It changes
 * no existing file.
 */
@Mojo(name = "add-inbox", aggregator = true, threadSafe = true)
public final class InboxMojo extends AnalysisMojo {
  private final Build build;

  /**
   * A new file that also gets the statements that create the table, relative to the folder where
   * Maven starts.
   *
   * @since 0.1.0
   */
  @Parameter(property = "eoslint.migration")
  private @Nullable String migration;

  /** Creates the goal for one build. */
  @Inject
  public InboxMojo(
      MavenSession session, MojoExecution execution, ProjectDependenciesResolver resolver) {
    this.build = new Build(session, execution, resolver);
  }

  @Override
  public void execute() throws MojoExecutionException {
    InboxOutcome outcome =
        Analyzer.of(build)
            .writeInboxes(options(Comparison.BASELINE), Optional.ofNullable(migration));
    ProblemLog problems = new ProblemLog(getLog());
    MavenConsoleLines notices = new MavenConsoleLines(outcome.result());
    outcome.result().failures().forEach(failure -> problems.warn(notices.of(failure)));
    InboxLines lines = new InboxLines(outcome, build.startFolder());
    lines.done().forEach(getLog()::info);
    if (!outcome.failures().isEmpty()) {
      throw new MojoExecutionException(String.join(" ", lines.failures()));
    }
  }
}
