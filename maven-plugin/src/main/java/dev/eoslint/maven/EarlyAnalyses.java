package dev.eoslint.maven;

import dev.eoslint.analyzer.source.path.FileNames;
import dev.eoslint.maven.Messages.Collected;
import dev.eoslint.reports.Printable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.logging.Log;

/**
 * The analyses that the goal {@code start} has begun. A check takes the one with its own options,
 * whichever execution has begun it.
 *
 * @param shared the map of {@link Build#shared()}
 */
record EarlyAnalyses(Map<Object, Object> shared) {

  private static final String ANY = "begun";

  /** Returns whether any analysis was begun in this build. */
  boolean wereBegun() {
    return shared.containsKey(ANY);
  }

  /** Returns whether an analysis with these options was begun, even if a check has taken it. */
  boolean has(AnalysisOptions options) {
    return shared.containsKey(begun(options));
  }

  void add(CheckJob job, AnalysisProcess process) {
    AnalysisOptions options = job.inputs().options();
    shared.put(waiting(options), new Early(job, process));
    shared.put(begun(options), true);
    shared.put(ANY, true);
  }

  /**
   * Waits for the early analysis of a job.
   *
   * @return empty if there is none, or its result no longer holds
   * @throws MojoExecutionException when its JVM has died
   */
  Optional<Outputs> collect(CheckJob job, Log log) throws MojoExecutionException {
    if (!(shared.remove(waiting(job.inputs().options())) instanceof Early early)) {
      return Optional.empty();
    }
    if (early.job().equals(job)) {
      Collected state = early.process().collect();
      if (state.analyzed() && state.changed().isEmpty()) {
        return Optional.of(early.process());
      }
      state
          .changed()
          .ifPresent(path -> log.info(again("'" + FileNames.toString(path) + "' has changed")));
    } else {
      log.info(again("The source folders or settings have changed"));
    }
    early.process().end();
    return Optional.empty();
  }

  private static String again(String reason) {
    return Printable.lines(reason + " since 'start', so eoslint analyzes again.");
  }

  /** Modules with class loaders of their own share this key, which holds only texts. */
  private static List<Object> begun(AnalysisOptions options) {
    return List.of(ANY, options.toString());
  }

  private static List<Object> waiting(AnalysisOptions options) {
    return List.of(Early.class, options);
  }

  private record Early(CheckJob job, AnalysisProcess process) {}
}
