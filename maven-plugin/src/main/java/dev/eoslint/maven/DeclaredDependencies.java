package dev.eoslint.maven;

import dev.eoslint.analyzer.check.DependencyKind;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.maven.model.Dependency;
import org.apache.maven.project.MavenProject;

/** What the effective POMs of a build say about the dependencies of its modules, tests aside. */
final class DeclaredDependencies {

  private final List<MavenProject> modules;
  private final Map<String, List<MavenProject>> byName;

  /** Takes all modules, also those that are not built. */
  DeclaredDependencies(List<MavenProject> modules) {
    this.modules = List.copyOf(modules);
    this.byName = modules.stream().collect(Collectors.groupingBy(DeclaredDependencies::nameOf));
  }

  /** Returns whether one of {@code some} declares a dependency of this kind on an external jar. */
  boolean has(DependencyKind kind, Collection<MavenProject> some) {
    return some.stream()
        .flatMap(DeclaredDependencies::dependenciesOf)
        .filter(each -> !byName.containsKey(nameOf(each)))
        .anyMatch(each -> DependencyKind.of(each.getGroupId(), each.getArtifactId()) == kind);
  }

  /**
   * Returns the modules whose code can run together with the files of {@code some}: the modules in
   * their folders, all that use these, and all that any of them uses.
   */
  List<MavenProject> around(Collection<MavenProject> some) {
    List<MavenProject> inside =
        modules.stream()
            .filter(module -> some.stream().anyMatch(outer -> liesIn(module, outer)))
            .toList();
    Map<String, List<MavenProject>> users =
        modules.stream()
            .flatMap(user -> dependenciesOf(user).map(used -> Map.entry(nameOf(used), user)))
            .collect(
                Collectors.groupingBy(
                    Map.Entry::getKey,
                    Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    Set<MavenProject> withUsers =
        reachable(inside, module -> users.getOrDefault(nameOf(module), List.of()).stream());
    return modules.stream().filter(reachable(withUsers, this::usedBy)::contains).toList();
  }

  private Stream<MavenProject> usedBy(MavenProject module) {
    return dependenciesOf(module)
        .flatMap(used -> byName.getOrDefault(nameOf(used), List.of()).stream());
  }

  private static Set<MavenProject> reachable(
      Collection<MavenProject> start, Function<MavenProject, Stream<MavenProject>> next) {
    Set<MavenProject> reached = new HashSet<>();
    Deque<MavenProject> pending = new ArrayDeque<>(start);
    while (!pending.isEmpty()) {
      MavenProject module = pending.remove();
      if (reached.add(module)) {
        next.apply(module).forEach(pending::add);
      }
    }
    return reached;
  }

  private static boolean liesIn(MavenProject module, MavenProject outer) {
    return module.getBasedir().toPath().startsWith(outer.getBasedir().toPath());
  }

  private static Stream<Dependency> dependenciesOf(MavenProject module) {
    return module.getDependencies().stream().filter(each -> !"test".equals(each.getScope()));
  }

  private static String nameOf(MavenProject module) {
    return module.getGroupId() + ":" + module.getArtifactId();
  }

  private static String nameOf(Dependency dependency) {
    return dependency.getGroupId() + ":" + dependency.getArtifactId();
  }
}
