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
import java.util.stream.Stream;

/**
 * All that the analysis of a build needs from Maven, as plain values that another JVM can take.
 *
 * @param modules the modules with what Maven has resolved for them
 * @param libraryCache the folder for what is derived from jars
 */
record CheckJob(CheckInputs inputs, List<ResolvedModule> modules, Optional<Path> libraryCache)
    implements Serializable {

  CachedRun runIn(ResultCache cache) {
    return inputs.runIn(cache, classPaths());
  }

  /**
   * Returns the dependencies and jars of all modules as one text. No name or path holds the
   * characters that part them.
   */
  String classPaths() {
    return modules.stream()
        .map(module ->
            Stream.concat(
                    module.dependencies().entrySet().stream().map(Object::toString).sorted(),
                    module.classPath().stream().map(FileNames::toString))
                .map(each -> each + "\0")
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
          BuildAnalysis analysis = analyzer().analyze(inputs.options(), progress);
          progress.afterword(analysis.whole().summary().minimumSeverity()).forEach(log);
          return analysis;
        });
  }

  Analyzer analyzer() {
    Reactor declared = inputs.reactor();
    return new Analyzer(
        new Reactor(declared.modules(), modules, declared.parentFolders()),
        inputs.startFolder(),
        BuildLibraries.of(modules, libraryCache));
  }

  BuildCheck checkWith(Outputs outputs) {
    return new BuildCheck(modules, outputs);
  }
}
