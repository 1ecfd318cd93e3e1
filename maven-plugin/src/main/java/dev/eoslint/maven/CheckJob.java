package dev.eoslint.maven;

import dev.eoslint.analyzer.source.ResolvedModule;
import dev.eoslint.reports.cache.CachedRun;
import dev.eoslint.reports.cache.ResultCache;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * All that the analysis of a build needs from Maven, as plain values that another JVM can take.
 *
 * @param modules the modules with their jars
 * @param libraryCache the folder for what is derived from jars
 */
record CheckJob(
    CheckInputs inputs,
    GoalSettings settings,
    List<ResolvedModule> modules,
    Optional<Path> libraryCache) {

  CachedRun runIn(ResultCache cache) {
    return cache.run(inputs, modules.stream().map(ResolvedModule::classPath).toList());
  }

  /** Returns the outputs of an analysis in this JVM, which has not begun yet. */
  LocalOutputs localOutputs(CachedRun run) {
    return new LocalOutputs(
        run,
        () ->
            new Analyzer(
                    inputs.reactor(),
                    inputs.startFolder(),
                    BuildLibraries.of(modules, libraryCache))
                .analyze(inputs.options()));
  }

  BuildCheck checkWith(Outputs outputs) {
    return new BuildCheck(settings, modules, outputs);
  }
}
