package dev.eoslint.maven;

import dev.eoslint.analyzer.check.DependencyKind;
import dev.eoslint.analyzer.source.path.Disk;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.maven.project.DefaultDependencyResolutionRequest;
import org.apache.maven.project.DependencyResolutionException;
import org.apache.maven.project.DependencyResolutionResult;
import org.apache.maven.project.MavenProject;
import org.apache.maven.project.ProjectDependenciesResolver;
import org.eclipse.aether.DefaultRepositorySystemSession;
import org.eclipse.aether.RepositorySystemSession;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.collection.DependencyCollectionContext;
import org.eclipse.aether.collection.DependencySelector;
import org.eclipse.aether.graph.Dependency;
import org.eclipse.aether.graph.DependencyNode;
import org.eclipse.aether.resolution.ArtifactDescriptorException;
import org.eclipse.aether.resolution.VersionRangeResolutionException;
import org.jspecify.annotations.Nullable;

/**
 * Asks Maven for the external jars of a module. The modules of the build are not asked for, so none
 * has to be built, and what cannot be fetched fails nothing.
 *
 * @param siblings the modules of the build, as {@code group:artifact}
 */
record ClassPathResolver(
    RepositorySystemSession session, ProjectDependenciesResolver resolver, Set<String> siblings) {

  private static final Set<String> NO_CODE = Set.of("sources", "javadoc");

  /**
   * Returns the jars in Maven's order. One that is missing has the path where it belongs, and the
   * dependencies that Maven cannot make out follow as the paths of their POMs.
   */
  List<Path> of(MavenProject project) {
    if (project.getDependencies().isEmpty()) {
      return List.of();
    }
    DependencyResolutionResult result = resolve(project, session);
    Map<String, Artifact> broken = new TreeMap<>();
    // After one POM or version range that it cannot resolve, Maven fetches no jar at all.
    boolean again = !result.getCollectionErrors().isEmpty();
    while (again) {
      result = resolve(project, without(artifact -> broken.containsKey(nameOf(artifact))));
      int known = broken.size();
      result.getCollectionErrors().stream()
          .flatMap(error -> culpritOf(error).stream())
          .forEach(artifact -> broken.putIfAbsent(nameOf(artifact), artifact));
      again = broken.size() > known;
    }
    return Stream.concat(
            jarsIn(result.getDependencyGraph()).stream(), broken.values().stream().map(this::pomOf))
        .toList();
  }

  /** Returns a resolver that fetches neither the POMs nor the jars of what is never read. */
  ClassPathResolver withoutKnownFrameworks() {
    return new ClassPathResolver(
        without(artifact ->
            !siblings.contains(nameOf(artifact))
                && DependencyKind.of(artifact.getGroupId(), artifact.getArtifactId())
                    == DependencyKind.KNOWN),
        resolver,
        siblings);
  }

  private RepositorySystemSession without(Predicate<Artifact> leftOut) {
    return new DefaultRepositorySystemSession(session)
        .setDependencySelector(new Without(leftOut, session.getDependencySelector()));
  }

  private List<Path> jarsIn(@Nullable DependencyNode graph) {
    if (graph == null) {
      return List.of();
    }
    List<DependencyNode> ordered = new ArrayList<>();
    addDepthFirst(graph, nearest(graph), ordered);
    return ordered.stream()
        .filter(this::isExternalJar)
        .map(node -> fileOf(node.getArtifact()))
        // An IDE answers with the output folder of a project that is open in it.
        .filter(file -> !Disk.isDirectory(file))
        .toList();
  }

  private DependencyResolutionResult resolve(MavenProject project, RepositorySystemSession within) {
    try {
      return resolver.resolve(
          new DefaultDependencyResolutionRequest(project, within)
              .setResolutionFilter((node, parents) -> isExternalJar(node)));
    } catch (DependencyResolutionException incomplete) {
      return incomplete.getResult();
    }
  }

  /**
   * Returns the dependency that an error is about. Maven may wrap it, as it collects on threads.
   */
  private static Optional<Artifact> culpritOf(Throwable error) {
    if (error instanceof ArtifactDescriptorException pom) {
      return Optional.of(pom.getResult().getRequest().getArtifact());
    }
    return error instanceof VersionRangeResolutionException range
        ? Optional.of(range.getResult().getRequest().getArtifact())
        : Optional.ofNullable(error.getCause()).flatMap(ClassPathResolver::culpritOf);
  }

  /** Only the name of the file counts, and a version range is no valid name on every system. */
  private Path pomOf(Artifact artifact) {
    String version = artifact.getVersion().matches("[\\w.+-]+") ? "-" + artifact.getVersion() : "";
    return repository().resolve(artifact.getArtifactId() + version + ".pom");
  }

  private Path repository() {
    return session.getLocalRepository().getBasedir().toPath().toAbsolutePath();
  }

  private static String nameOf(Artifact artifact) {
    return artifact.getGroupId() + ":" + artifact.getArtifactId();
  }

  /** Leaves the dependencies of tests and some others out of the graph. */
  private record Without(Predicate<Artifact> leftOut, @Nullable DependencySelector usual)
      implements DependencySelector {

    @Override
    public boolean selectDependency(Dependency dependency) {
      return !"test".equals(dependency.getScope())
          && !leftOut.test(dependency.getArtifact())
          && (usual == null || usual.selectDependency(dependency));
    }

    @Override
    public DependencySelector deriveChildSelector(DependencyCollectionContext context) {
      return new Without(leftOut, usual == null ? null : usual.deriveChildSelector(context));
    }
  }

  private boolean isExternalJar(DependencyNode node) {
    Artifact artifact = node.getArtifact();
    return node.getDependency() != null
        && !isForTests(node)
        && artifact.getExtension().equals("jar")
        && !NO_CODE.contains(artifact.getClassifier())
        && !siblings.contains(nameOf(artifact));
  }

  private static boolean isForTests(DependencyNode node) {
    return "test".equals(node.getDependency().getScope());
  }

  /** An incomplete graph may still hold several versions of an artifact. */
  private static Map<String, DependencyNode> nearest(DependencyNode graph) {
    Map<String, DependencyNode> nearest = new HashMap<>();
    Deque<DependencyNode> pending = new ArrayDeque<>(graph.getChildren());
    while (!pending.isEmpty()) {
      DependencyNode node = pending.remove();
      if (!isForTests(node) && nearest.putIfAbsent(keyOf(node), node) == null) {
        pending.addAll(node.getChildren());
      }
    }
    return nearest;
  }

  private static void addDepthFirst(
      DependencyNode parent, Map<String, DependencyNode> remaining, List<DependencyNode> ordered) {
    for (DependencyNode node : parent.getChildren()) {
      if (remaining.remove(keyOf(node), node)) {
        ordered.add(node);
        addDepthFirst(node, remaining, ordered);
      }
    }
  }

  private static String keyOf(DependencyNode node) {
    Artifact artifact = node.getArtifact();
    return String.join(
        ":",
        artifact.getGroupId(),
        artifact.getArtifactId(),
        artifact.getExtension(),
        artifact.getClassifier());
  }

  private Path fileOf(Artifact artifact) {
    return artifact.getFile() != null
        ? artifact.getFile().toPath().toAbsolutePath()
        : repository()
            .resolve(session.getLocalRepositoryManager().getPathForLocalArtifact(artifact));
  }
}
