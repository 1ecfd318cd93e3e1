package dev.eoslint.maven;

import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.source.CompiledClasses;
import dev.eoslint.analyzer.source.ResolvedModule;
import dev.eoslint.analyzer.source.path.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.model.Dependency;
import org.apache.maven.project.DefaultDependencyResolutionRequest;
import org.apache.maven.project.DependencyResolutionException;
import org.apache.maven.project.DependencyResolutionResult;
import org.apache.maven.project.MavenProject;
import org.apache.maven.project.ProjectDependenciesResolver;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.graph.DependencyNode;

/**
 * Asks Maven for the source roots and dependency versions of modules. The goal does not declare
 * {@code requiresDependencyResolution}, which would fail it in a reactor that is not built yet.
 */
final class ModuleResolver {
  private static final String CLIENTS = "org.apache.kafka:kafka-clients";
  private static final String TEST_SCOPE = "test";

  private final MavenSession session;
  private final ProjectDependenciesResolver resolver;
  private final Resolutions known;
  private final Set<String> reactorArtifacts;

  ModuleResolver(MavenSession session, ProjectDependenciesResolver resolver, Resolutions known) {
    this.known = known;
    this.session = session;
    this.resolver = resolver;
    this.reactorArtifacts = artifactsOf(session);
  }

  /** Returns the modules of the reactor as {@code group:artifact}. */
  static Set<String> artifactsOf(MavenSession session) {
    return session.getAllProjects().stream()
        .map(project -> project.getGroupId() + ":" + project.getArtifactId())
        .collect(Collectors.toSet());
  }

  /**
   * Describes all modules of the reactor, including those that are not built this time.
   *
   * @param transitive whether to resolve the dependencies that show a module's version of Kafka
   */
  List<ResolvedModule> resolveAll(boolean transitive) throws IOException {
    Set<MavenProject> built = new HashSet<>(session.getProjects());
    List<ResolvedModule> modules = new ArrayList<>();
    for (MavenProject project : session.getAllProjects()) {
      modules.add(resolve(project, built.contains(project), transitive));
    }
    return modules;
  }

  private ResolvedModule resolve(MavenProject project, boolean built, boolean transitive)
      throws IOException {
    Map<String, String> managed = managedVersions(project);
    Map<String, String> dependencies =
        known.once(
            transitive ? "versions" : "declared versions",
            project,
            each -> dependencies(each, managed, built && transitive));
    // The analysis works on real paths, while Maven keeps symbolic links.
    Path base = project.getBasedir().toPath().toAbsolutePath();
    Path folder = Disk.realPath(base);
    Function<String, Path> real =
        path ->
            base.resolve(path).startsWith(base)
                ? folder.resolve(base.relativize(base.resolve(path)))
                : base.resolve(path);
    KotlinCompilation kotlin = new KotlinCompilation(project);
    AddedRoots added = new AddedRoots(project);
    Path output = real.apply(project.getBuild().getDirectory());
    // Plugins add roots of generated code as they run. It is never read, so they are no change.
    Predicate<Path> handWritten = root -> !root.startsWith(output) || folder.startsWith(output);
    BiFunction<List<String>, List<String>, List<Path>> roots =
        (present, coming) ->
            Stream.concat(present.stream(), coming.stream())
                .map(real)
                .map(Path::normalize)
                .filter(handWritten)
                .distinct()
                .sorted()
                .toList();
    return new ResolvedModule(
        folder,
        roots.apply(kotlin.sourceRoots(), added.sources()),
        roots.apply(kotlin.testRoots(), added.tests()),
        output,
        dependencies,
        managed,
        List.of(),
        List.of(),
        new CompiledClasses(
            List.of(real.apply(project.getBuild().getOutputDirectory())), built && kotlin.isDone()),
        Optional.of(new Invocations(session, known).of(project)),
        /* resolved= */ true);
  }

  private static Map<String, String> managedVersions(MavenProject project) {
    return project.getDependencyManagement() == null
        ? Map.of()
        : versions(project.getDependencyManagement().getDependencies());
  }

  private Map<String, String> dependencies(
      MavenProject project, Map<String, String> managed, boolean transitive) {
    Map<String, String> dependencies = versions(project.getDependencies());
    if (transitive && !dependencies.isEmpty() && !showsKafkaVersion(dependencies, managed)) {
      Optional.ofNullable(collect(project).getDependencyGraph())
          .ifPresent(graph -> addTransitive(graph, dependencies));
    }
    dependencies.keySet().removeAll(reactorArtifacts);
    return dependencies;
  }

  private static boolean showsKafkaVersion(
      Map<String, String> dependencies, Map<String, String> managed) {
    return dependencies.keySet().stream().anyMatch(artifact -> artifact.contains(".kafka:"))
        && KafkaVersion.parse(dependencies.getOrDefault(CLIENTS, managed.getOrDefault(CLIENTS, "")))
            .isPresent();
  }

  /** Builds the dependency graph from POMs; the filter keeps Maven from fetching any jar. */
  private DependencyResolutionResult collect(MavenProject project) {
    try {
      return resolver.resolve(
          new DefaultDependencyResolutionRequest(project, session.getRepositorySession())
              .setResolutionFilter((node, parents) -> false));
    } catch (DependencyResolutionException incomplete) {
      return incomplete.getResult();
    }
  }

  /**
   * Goes breadth first: an incomplete graph may still hold conflicts, and the nearest version wins.
   */
  private static void addTransitive(DependencyNode graph, Map<String, String> dependencies) {
    Set<String> seen = new HashSet<>();
    Deque<DependencyNode> pending = new ArrayDeque<>(graph.getChildren());
    while (!pending.isEmpty()) {
      DependencyNode node = pending.remove();
      Artifact artifact = node.getArtifact();
      String coordinates = artifact.getGroupId() + ":" + artifact.getArtifactId();
      if (!TEST_SCOPE.equals(node.getDependency().getScope()) && seen.add(coordinates)) {
        dependencies.put(coordinates, artifact.getBaseVersion());
        pending.addAll(node.getChildren());
      }
    }
  }

  private static Map<String, String> versions(List<Dependency> dependencies) {
    Map<String, String> versions = new HashMap<>();
    for (Dependency each : dependencies) {
      if (each.getVersion() != null
          && !TEST_SCOPE.equals(each.getScope())
          && !"test".equals(each.getClassifier())) {
        versions.putIfAbsent(each.getGroupId() + ":" + each.getArtifactId(), each.getVersion());
      }
    }
    return versions;
  }
}
