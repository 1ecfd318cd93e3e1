package dev.eoslint.maven;

import dev.eoslint.analyzer.source.path.DirectFileAccess;
import dev.eoslint.reports.ReportFiles;
import dev.eoslint.reports.ReportNotWritable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.maven.execution.ExecutionEvent;
import org.apache.maven.execution.MavenExecutionRequest;
import org.apache.maven.plugin.logging.Log;

/**
 * Puts a report back that the {@code clean} of a later project has deleted. Maven builds an
 * aggregator that is no parent after its modules. No goal of this plugin need run there, so this
 * listens to the events of the build.
 */
@DirectFileAccess("It reads reports after they are written.")
final class ReportKeeper {

  private final Path report;
  private final byte[] content;
  private final Log log;

  private ReportKeeper(Path report, Log log) throws IOException {
    this.report = report;
    this.content = Files.readAllBytes(report);
    this.log = log;
  }

  /** Keeps a report to the end of the build, unless the user has asked to clean up last. */
  static void keep(Path report, MavenExecutionRequest build, Log log) {
    String lastGoal = build.getGoals().stream().reduce("", (earlier, later) -> later);
    if (lastGoal.endsWith("clean") || !Files.isRegularFile(report)) {
      return;
    }
    try {
      BuildEvents.listen(
          build, ExecutionEvent.Type.MojoSucceeded, new ReportKeeper(report, log)::afterGoal);
    } catch (IOException unreadable) {
      log.warn("The report '%s' cannot be read, so a later clean may delete it.".formatted(report));
    }
  }

  private void afterGoal(ExecutionEvent event) {
    if (event.getMojoExecution().getGoal().equals("clean") && !Files.exists(report)) {
      restore();
    }
  }

  private void restore() {
    try {
      ReportFiles.write(report, out -> out.write(content));
    } catch (ReportNotWritable failure) {
      log.warn(failure.getMessage());
    }
  }
}
