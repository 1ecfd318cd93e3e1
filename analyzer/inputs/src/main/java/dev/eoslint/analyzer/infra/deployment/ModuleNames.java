package dev.eoslint.analyzer.infra.deployment;

import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.project.Modules;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds modules by the names that deployment files use for them. Separators do not count, since the
 * name of an image has lost its capitals.
 */
final class ModuleNames {

  private final Modules modules;
  private final Map<String, Set<ApplicationModule>> exact = new HashMap<>();
  private final Map<String, Set<ApplicationModule>> core = new HashMap<>();

  ModuleNames(Modules modules) {
    this.modules = modules;
    for (ApplicationModule module : modules.withSources()) {
      for (String name : module.names()) {
        exact.computeIfAbsent(Words.joined(name), _ -> new LinkedHashSet<>()).add(module);
        core.computeIfAbsent(core(name, module), _ -> new LinkedHashSet<>()).add(module);
      }
    }
  }

  /**
   * Returns the modules that one of the names means: those that are called exactly so, or else
   * those that are called so but for a suffix such as {@code -service} or the project's name in
   * front. Of several, those in the project of {@code file} win.
   */
  Set<ApplicationModule> called(List<String> names, String file) {

    Set<ApplicationModule> found = new LinkedHashSet<>();
    names.forEach(name -> found.addAll(exact.getOrDefault(Words.joined(name), Set.of())));
    if (found.isEmpty()) {
      names.forEach(
          name -> found.addAll(core.getOrDefault(core(name, modules.owning(file)), Set.of())));
    }
    ApplicationModule project = modules.projectOf(file);
    Set<ApplicationModule> near = new LinkedHashSet<>(found);
    near.removeIf(module -> !project.includes(module));
    return near.isEmpty() ? found : near;
  }

  /** Returns the only module that one of the names means. */
  Optional<ApplicationModule> only(List<String> names, String file) {
    Set<ApplicationModule> found = called(names, file);
    return found.size() == 1 ? found.stream().findFirst() : Optional.empty();
  }

  private String core(String name, ApplicationModule within) {
    List<String> projectNames =
        Stream.concat(
                Stream.of(within)
                    .filter(module ->
                        module.root().isEmpty()
                            || !modules.applicationsIn(module.root()).contains(module)),
                modules.enclosing(within).stream())
            .flatMap(module -> module.names().stream())
            .map(ModuleNames::normalized)
            .toList();
    String core = normalized(name);
    for (String project : projectNames) {
      core = core.startsWith(project + "-") ? core.substring(project.length() + 1) : core;
    }
    for (String suffix : Guess.SERVICE_NAME_SUFFIX.words()) {
      if (core.endsWith(suffix) && core.length() > suffix.length()) {
        return Words.joined(core.substring(0, core.length() - suffix.length()));
      }
    }
    return Words.joined(core);
  }

  private static String normalized(String name) {
    return String.join("-", Words.of(name));
  }
}
