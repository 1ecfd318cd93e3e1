package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.project.AnalysisUnit;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Where the jars of the applications are.
 *
 * @param ofModules what a build tool has resolved, by the folder of each module
 * @param common the jars of the applications that a run reports on, if no build tool tells theirs
 * @param declared the classes whose effects the settings state, and which are therefore not read
 * @param cache the folder for what is derived from jars
 * @param builtIn the root of the tree whose generated sources are read
 */
public record ClassPaths(
    Map<String, List<Path>> ofModules,
    List<Path> common,
    Set<String> declared,
    Optional<Path> cache,
    Optional<Path> builtIn) {
  public static final ClassPaths NONE =
      new ClassPaths(Map.of(), List.of(), Set.of(), Optional.empty(), Optional.empty());

  public ClassPaths {
    ofModules = Map.copyOf(ofModules);
    common = List.copyOf(common);
    declared = Set.copyOf(declared);
  }

  /** Returns whether any jars are known for the application of these modules. */
  boolean covers(Collection<ApplicationModule> parts) {
    return !common.isEmpty() || parts.stream().anyMatch(part -> ofModules.containsKey(part.root()));
  }

  /** Returns the jars of an application, with those of the modules that it is built with. */
  List<Path> of(AnalysisUnit unit, boolean reported) {
    List<Path> resolved =
        unit.classPath().stream()
            .flatMap(module -> ofModules.getOrDefault(module.root(), List.of()).stream())
            .distinct()
            .toList();
    return resolved.isEmpty() && reported ? common : resolved;
  }
}
