package dev.eoslint.maven;

import dev.eoslint.analyzer.source.ResolvedModule;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The jars of a build. Asking for them can download them, so it waits for the settings.
 *
 * @param classPaths gives the jars of the module in a folder
 * @param cache the folder for what is derived from jars
 */
record BuildLibraries(Function<Path, List<Path>> classPaths, Optional<Path> cache) {

  static final BuildLibraries NONE = new BuildLibraries(folder -> List.of(), Optional.empty());

  /** Returns {@code modules}, each with its jars. */
  List<ResolvedModule> addedTo(List<ResolvedModule> modules) {
    return modules.stream()
        .map(module -> module.withClassPath(classPaths.apply(module.folder())))
        .toList();
  }

  /** Returns libraries that answer with the jars of {@code modules} and ask Maven nothing more. */
  static BuildLibraries of(List<ResolvedModule> modules, Optional<Path> cache) {
    Map<Path, List<Path>> jars = new HashMap<>();
    modules.forEach(module -> jars.put(module.folder(), module.classPath()));
    return new BuildLibraries(folder -> jars.getOrDefault(folder, List.of()), cache);
  }
}
