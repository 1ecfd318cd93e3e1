package dev.eoslint.analyzer.receiver;

import dev.eoslint.analyzer.knowledge.DataTable;
import dev.eoslint.analyzer.project.ModuleDependencies;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the libraries of an application that may bring a filter for idempotency keys. Their jars
 * are never read for this, since only a run that selects the application has them.
 */
final class UnknownLibraries {

  private static final List<String> HARMLESS =
      DataTable.list(UnknownLibraries.class, "receivers.txt", "harmless-libraries");

  private UnknownLibraries() {}

  /** Returns a clause on the first such library, or on a build that may hide one. */
  static Optional<String> of(Application application) {
    Set<String> inTree =
        application.parts().stream()
            .flatMap(module -> module.names().stream())
            .collect(Collectors.toSet());
    List<ModuleDependencies> builds =
        application.mains().stream()
            .map(application.repository().modules()::dependenciesOf)
            .toList();
    return builds.stream()
        .flatMap(build -> build.artifacts().stream())
        .filter(artifact -> !inTree.contains(artifact.substring(artifact.indexOf(':') + 1)))
        .filter(artifact -> !isHarmless(artifact))
        .min(Comparator.naturalOrder())
        .map("its library '%s' is not read"::formatted)
        .or(() ->
            Optional.of("its build files do not show all its libraries")
                .filter(any -> !builds.stream().allMatch(it -> isSeen(it, application))));
  }

  private static boolean isHarmless(String artifact) {
    return !artifact.contains("idempot")
        && HARMLESS.stream()
            .anyMatch(
                known -> artifact.startsWith(known + ":") || artifact.startsWith(known + "."));
  }

  /**
   * Returns whether the dependencies seem to be all. Only Maven's are known to be complete, so any
   * other build counts if it declares some.
   */
  private static boolean isSeen(ModuleDependencies build, Application application) {
    boolean maven =
        application
            .repository()
            .files()
            .of(application.mains())
            .anyMatch(file -> file.name().equals("pom.xml"));
    return maven ? build.complete() : !build.artifacts().isEmpty();
  }
}
