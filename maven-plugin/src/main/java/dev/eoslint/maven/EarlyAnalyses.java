package dev.eoslint.maven;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.maven.plugin.logging.Log;

/**
 * The analyses that the goal {@code start} has begun. A check takes the one with its own options,
 * whichever execution has begun it.
 *
 * @param shared the map of {@link Build#shared()}
 */
record EarlyAnalyses(Map<Object, Object> shared) {

  /** Returns whether an analysis with these options was begun, even if a check has taken it. */
  boolean has(AnalysisOptions options) {
    return shared.containsKey(begun(options));
  }

  /** Adds an analysis, which is empty if the build turns out to need no JVM for it. */
  void add(AnalysisOptions options, Future<Optional<EarlyAnalysis>> analysis) {
    shared.put(waiting(options), analysis);
    shared.put(begun(options), true);
  }

  /** Returns the analysis with these options, to the first caller only. */
  Optional<EarlyAnalysis> take(AnalysisOptions options, Log log) {
    return shared.remove(waiting(options)) instanceof Future<?> analysis
        ? await(analysis, log).flatMap(begun -> (Optional<?>) begun).map(EarlyAnalysis.class::cast)
        : Optional.empty();
  }

  /** Waits until an analysis has begun; empty if it could not. */
  static <T> Optional<T> await(Future<T> analysis, Log log) {
    try {
      return Optional.of(analysis.get());
    } catch (ExecutionException failure) {
      // A later phase may have brought the settings file. If not, the check fails with the reason.
      log.debug("eoslint could not start early.", failure);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    return Optional.empty();
  }

  /** Modules with class loaders of their own share this key, which holds only texts. */
  private static List<Object> begun(AnalysisOptions options) {
    return List.of("begun", options.toString());
  }

  private static List<Object> waiting(AnalysisOptions options) {
    return List.of(EarlyAnalysis.class, options);
  }
}
