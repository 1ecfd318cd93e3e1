package dev.eoslint.maven;

import dev.eoslint.maven.Messages.Order;
import dev.eoslint.reports.RunProgress;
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
      StandbyJvm standby = new StandbyJvm(jvm.get(), build, log);
      FutureTask<Optional<EarlyAnalysis>> begun =
          new FutureTask<>(() -> {
            if (withoutKafka(options).isPresent()) {
              return Optional.empty();
            }
            CheckJob job = job(options, results, Optional.of(standby));
            return Optional.of(
                new EarlyAnalysis(
                    job,
                    standby
                        .get(/* analyzes= */ false)
                        .given(new Order(job, cache, /* early= */ true))));
          });
      early.add(options, begun);
      // A process that starts after the end of a short build would be left behind.
      build.end().add(() -> EarlyAnalyses.await(begun, log));
      log.debug("eoslint analyzes beside the build.");
      Daemons.of(begun).start();
    }
  }

  /** Returns the check, with the early analysis if its result still holds. */
  BuildCheck check(AnalysisOptions options) throws MojoExecutionException {
    Optional<EarlyAnalysis> begun = new EarlyAnalyses(build.shared()).take(options, log);
    Optional<BuildCheck> done = begun.isEmpty() ? withoutKafka(options) : Optional.empty();
    return done.isPresent() ? done.get() : fullCheck(options, begun);
  }

  private Optional<BuildCheck> withoutKafka(AnalysisOptions options) throws MojoExecutionException {
    Optional<CheckWithoutKafka> check = CheckWithoutKafka.of(build, options);
    return check.isPresent() ? check.get().attempt(cache.open()) : Optional.empty();
  }

  private BuildCheck fullCheck(AnalysisOptions options, Optional<EarlyAnalysis> begun)
      throws MojoExecutionException {
    Optional<StandbyJvm> standby = jvm.map(java -> new StandbyJvm(java, build, log));
    Optional<StandbyJvm> ahead = standby.filter(any -> begun.isEmpty());
    if (cache.isEmpty()) {
      ahead.ifPresent(each -> each.startUnless(() -> false));
    }
    ResultCache results = cache.open();
    CheckJob job = job(options, results, ahead);
    Optional<Outputs> early = begun.isPresent() ? begun.get().collect(job, log) : Optional.empty();
    return job.checkWith(early.orElseGet(() -> onDemand(job, job.runIn(results), standby)));
  }

  private Outputs onDemand(CheckJob job, CachedRun run, Optional<StandbyJvm> standby) {
    if (standby.isPresent()) {
      Order order = new Order(job, cache, /* early= */ false);
      return new ForkedOutputs(run, () -> standby.get().get(/* analyzes= */ true).given(order));
    }
    RunProgress progress = new RunProgress(System::nanoTime);
    return new LoggedOutputs(job.localOutputs(run, progress, log::debug), progress, log);
  }

  /**
   * Returns the job with its resolved jars. Starts the standby JVM first, unless the cache seems to
   * have the result, so that the JVM loads while Maven resolves them.
   */
  private CheckJob job(AnalysisOptions options, ResultCache results, Optional<StandbyJvm> ahead)
      throws MojoExecutionException {
    CheckInputs inputs = build.checkInputs(options);
    LastClassPaths last = new LastClassPaths(results, inputs);
    ahead.ifPresent(standby -> standby.startUnless(last::promiseResult));
    CheckJob job = inputs.complete(build.reactor().resolved(), build.libraries(), results);
    last.note(job);
    return job;
  }
}
