package dev.eoslint.maven;

import dev.eoslint.analyzer.source.path.FileNames;
import dev.eoslint.maven.Messages.Collected;
import dev.eoslint.reports.Printable;
import java.util.Optional;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.logging.Log;

/** An analysis that runs beside the build, with the job that it was given. */
record EarlyAnalysis(CheckJob job, AnalysisProcess process) {

  /**
   * Waits for the result.
   *
   * @param current the job as Maven would give it now
   * @return empty, with the process ended, if the result no longer holds or the cache has it
   * @throws MojoExecutionException when the process has died
   */
  Optional<Outputs> collect(CheckJob current, Log log) throws MojoExecutionException {
    if (job.equals(current)) {
      Collected state = process.collect();
      if (state.analyzed() && state.changed().isEmpty()) {
        return Optional.of(process);
      }
      state
          .changed()
          .ifPresent(path -> log.debug(again("'" + FileNames.toString(path) + "' has changed")));
    } else {
      log.debug(again("The source folders or settings have changed"));
    }
    process.end();
    return Optional.empty();
  }

  private static String again(String reason) {
    return Printable.lines(reason + " since 'start', so eoslint analyzes again.");
  }
}
