package dev.eoslint.maven;

import dev.eoslint.analyzer.check.AskedPlace;
import dev.eoslint.maven.Analyzer.FileAnalysis;
import dev.eoslint.reports.Commands;
import dev.eoslint.reports.MavenConsoleLines;
import dev.eoslint.reports.WhyReport;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import javax.inject.Inject;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.project.ProjectDependenciesResolver;
import org.jspecify.annotations.Nullable;

/**
 * Tells why a file or a line has a finding, or has none. It prints the findings there, and the
 * listeners, poll loops and producers that run the code. It then explains their sends, writes,
 * commits and catch blocks, and what eoslint assumes about code that it cannot see.
 */
@Mojo(name = "why", aggregator = true, threadSafe = true)
public final class WhyMojo extends AnalysisMojo {

  private final Build build;

  /**
   * <code>FILE</code> or <code>FILE:LINE</code>, relative to the folder where Maven starts, or a
   * position from the log.
   *
   * @since 0.1.0
   */
  @Parameter(property = "eoslint.at")
  private @Nullable String at;

  /** Creates the goal for one build. */
  @Inject
  public WhyMojo(
      MavenSession session, MojoExecution execution, ProjectDependenciesResolver resolver) {
    this.build = new Build(session, execution, resolver);
  }

  @Override
  public void execute() throws MojoExecutionException {
    if (at == null || at.isBlank()) {
      throw new MojoExecutionException("Name a file or a line with -Deoslint.at=FILE[:LINE].");
    }
    AskedPlace place = AskedPlace.parse(at);
    FileAnalysis file = Analyzer.of(build).analyzeFile(options(AskedPlace.COMPARISON), place);
    MavenConsoleLines lines = new MavenConsoleLines(file.result());
    file.result().failures().forEach(failure -> new ProblemLog(getLog()).warn(lines.of(failure)));
    ByteArrayOutputStream answer = new ByteArrayOutputStream();
    try {
      new WhyReport(file.path(), place.line(), false, build.toolVersion(), Commands.MAVEN)
          .write(file.result(), answer);
    } catch (IOException failure) {
      throw new MojoExecutionException("The answer cannot be written.", failure);
    }
    answer.toString(StandardCharsets.UTF_8).lines().forEach(getLog()::info);
  }
}
