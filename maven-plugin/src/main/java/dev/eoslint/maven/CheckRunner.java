package dev.eoslint.maven;

import dev.eoslint.maven.Messages.Order;
import dev.eoslint.reports.cache.CachedRun;
import dev.eoslint.reports.cache.ResultCache;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.logging.Log;

/**
 * Decides where and when the analysis of a check runs.
 *
 * @param jvm empty to stay in Maven's JVM
 */
record CheckRunner(Build build, CacheLocation cache, Optional<AnalysisJvm> jvm, Log log) {

  /** Begins the analysis beside the build, unless another module has, or it must stay in Maven. */
  void startEarly(AnalysisOptions options) {
    EarlyAnalyses early = new EarlyAnalyses(build.shared());
    synchronized (build.shared()) {
      if (jvm.isEmpty() || early.has(options)) {
        return;
      }
      ResultCache results = cache.open();
      DownloadMark downloaded = new DownloadMark(results.run(options, build.dependencyHashes()));
      FutureTask<EarlyAnalysis> begun =
          new FutureTask<>(
              () -> {
                CheckJob job = job(options, results);
                downloaded.setIfComplete(job.modules());
                return new EarlyAnalysis(
                    job, launch(jvm.get(), new Order(job, cache, /* early= */ true)));
              });
      early.add(options, begun);
      // A process that starts after the end of a short build would be left behind.
      build.end().add(() -> EarlyAnalyses.await(begun, log));
      log.info("eoslint analyzes beside the build.");
      if (downloaded.isSet()) {
        Daemons.of(begun).start();
      } else {
        begun.run();
      }
    }
  }

  /** Returns the check, with the early analysis if its result still holds. */
  BuildCheck check(AnalysisOptions options) throws MojoExecutionException {
    Optional<EarlyAnalysis> begun = new EarlyAnalyses(build.shared()).take(options, log);
    ResultCache results = cache.open();
    CheckJob job = job(options, results);
    Optional<Outputs> early = begun.isPresent() ? begun.get().collect(job, log) : Optional.empty();
    return job.checkWith(early.orElseGet(() -> onDemand(job, job.runIn(results))));
  }

  private Outputs onDemand(CheckJob job, CachedRun run) {
    return jvm.isEmpty()
        ? job.localOutputs(run)
        : new ForkedOutputs(
            run, () -> launch(jvm.get(), new Order(job, cache, /* early= */ false)));
  }

  private CheckJob job(AnalysisOptions options, ResultCache results) throws MojoExecutionException {
    return new CheckInputs(build.reactor(), build.startFolder(), options, build.mavenVersion())
        .complete(build.libraries(), results);
  }

  private AnalysisProcess launch(AnalysisJvm java, Order order) throws MojoExecutionException {
    AnalysisProcess process = new AnalysisProcess(java.start(build.startFolder()), order, log);
    build.end().add(process::end);
    return process;
  }
}
