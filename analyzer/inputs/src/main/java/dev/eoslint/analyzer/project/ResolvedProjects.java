package dev.eoslint.analyzer.project;

import dev.eoslint.analyzer.project.model.BuildProject;
import dev.eoslint.analyzer.project.version.Libraries;
import dev.eoslint.analyzer.source.MavenInvocation;
import dev.eoslint.analyzer.source.ResolvedModule;
import dev.eoslint.analyzer.source.SourceLayout.Role;
import dev.eoslint.analyzer.source.SourceLayout.Root;
import dev.eoslint.analyzer.source.ignore.TreePath;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Completes the projects from build files with what the running build tool has resolved. */
record ResolvedProjects(Path root) {

  /** Where both Maven and Gradle build a folder, the first of its projects is completed. */
  List<BuildProject> complete(List<BuildProject> declared, List<ResolvedModule> resolved) {
    Map<String, ResolvedModule> pending = new TreeMap<>();
    for (ResolvedModule module : resolved) {
      if (module.resolved()) {
        relative(module.folder()).ifPresent(folder -> pending.put(folder, module));
      }
    }
    Set<String> modules = Set.copyOf(pending.keySet());
    List<BuildProject> projects = new ArrayList<>();
    for (BuildProject project : declared) {
      ResolvedModule module = pending.remove(project.folder());
      projects.add(module == null ? project : merge(project, module, modules));
    }
    pending.forEach(
        (folder, module) -> projects.add(merge(BuildProject.unknown(folder), module, modules)));
    return projects;
  }

  /** Returns how Maven was called, by the folder of each module that it builds. */
  Map<String, MavenInvocation> invocations(List<ResolvedModule> resolved) {
    Map<String, MavenInvocation> byFolder = new TreeMap<>();
    for (ResolvedModule module : resolved) {
      relative(module.folder())
          .ifPresent(folder -> module.invocation().ifPresent(it -> byFolder.put(folder, it)));
    }
    return byFolder;
  }

  private BuildProject merge(BuildProject project, ResolvedModule module, Set<String> modules) {
    // Maven knows the roots that plugins add only once they have run, so the declared ones stay.
    List<Root> roots = new ArrayList<>(project.roots());
    roots.addAll(roots(module.sourceRoots(), Role.SOURCES));
    roots.addAll(roots(module.testRoots(), Role.TESTS));
    roots.addAll(roots(List.of(module.output()), Role.OUTPUT));
    Libraries libraries =
        Libraries.of(
                module.dependencies().keySet(),
                artifact ->
                    Optional.ofNullable(module.dependencies().get(artifact))
                        .or(() -> Optional.ofNullable(module.managedVersions().get(artifact))),
                UnaryOperator.identity())
            .withComplete(project.libraries().complete());
    Stream<String> used =
        module.usedModules().stream()
            .flatMap(folder -> relative(folder).stream())
            .filter(modules::contains);
    return new BuildProject(
        project.folder(),
        project.names(),
        project.aggregator(),
        Stream.concat(project.projectDependencies().stream(), used).distinct().toList(),
        libraries,
        List.copyOf(roots),
        project.filters(),
        project.id(),
        project.encoding());
  }

  private List<Root> roots(List<Path> locations, Role role) {
    return locations.stream()
        .flatMap(location -> relative(location).stream())
        .map(folder -> new Root(folder, role))
        .toList();
  }

  private Optional<String> relative(Path location) {
    return Optional.of(location.normalize())
        .filter(path -> path.startsWith(root))
        .map(path -> TreePath.of(root, path).toString());
  }
}
