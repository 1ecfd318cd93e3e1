package dev.eoslint.maven;

import dev.eoslint.analyzer.source.ResolvedModule;
import dev.eoslint.analyzer.source.path.FileNames;
import dev.eoslint.reports.RunProgress;
import dev.eoslint.reports.cache.CachedRun;
import dev.eoslint.reports.cache.ResultCache;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * All that the analysis of a build needs from Maven, as plain values that another JVM can take.
 *
 * @param modules the modules with their jars
 * @param libraryCache the folder for what is derived from jars
 */
record CheckJob(CheckInputs inputs, List<ResolvedModule> modules, Optional<Path> libraryCache)
    implements Serializable {

  CachedRun runIn(ResultCache cache) {
    return inputs.runIn(cache, classPaths());
  }

  /** Returns the jars of all modules as one text. No path holds the characters that part them. */
  String classPaths() {
    return modules.stream()
        .map(module ->
            module.classPath().stream()
                .map(jar -> FileNames.toString(jar) + "\0")
                .collect(Collectors.joining()))
        .collect(Collectors.joining("\0"));
  }

  /**
   * Returns the outputs of an analysis in this JVM, which has not begun yet.
   *
   * @param log gets the lines on where the time of a long analysis has gone
   */
  LocalOutputs localOutputs(CachedRun run, RunProgress progress, Consumer<String> log) {
    return new LocalOutputs(
        run,
        () -> {
          BuildAnalysis analysis =
              new Analyzer(
                      inputs.reactor(),
                      inputs.startFolder(),
                      BuildLibraries.of(modules, libraryCache))
                  .analyze(inputs.options(), progress);
          progress.afterword(analysis.whole().summary().minimumSeverity()).forEach(log);
          return analysis;
        });
  }

  BuildCheck checkWith(Outputs outputs) {
    return new BuildCheck(modules, outputs);
  }
}
