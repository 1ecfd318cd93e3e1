package dev.eoslint.maven;

import dev.eoslint.maven.Messages.Order;
import dev.eoslint.reports.cache.CachedRun;
import dev.eoslint.reports.cache.ResultCache;
import java.util.Optional;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.logging.Log;

/**
 * Decides where and when the analysis of a check runs.
 *
 * @param jvm empty to stay in Maven's JVM
 */
record CheckRunner(Build build, CacheLocation cache, Optional<AnalysisJvm> jvm, Log log) {

  /** Begins the analysis beside the build, unless another module has, or it must stay in Maven. */
  void startEarly(AnalysisOptions options) throws MojoExecutionException {
    EarlyAnalyses early = new EarlyAnalyses(build.shared());
    synchronized (build.shared()) {
      if (jvm.isPresent() && !early.has(options)) {
        CheckJob job = job(options, cache.open());
        early.add(job, launch(jvm.get(), new Order(job, cache, /* early= */ true)));
        log.info("eoslint analyzes beside the build.");
      }
    }
  }

  /** Returns the check, with the early analysis if its result still holds. */
  BuildCheck check(AnalysisOptions options) throws MojoExecutionException {
    ResultCache results = cache.open();
    CheckJob job = job(options, results);
    Optional<Outputs> early = new EarlyAnalyses(build.shared()).collect(job, log);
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
