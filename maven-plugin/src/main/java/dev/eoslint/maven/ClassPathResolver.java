package dev.eoslint.maven;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.maven.project.DefaultDependencyResolutionRequest;
import org.apache.maven.project.DependencyResolutionException;
import org.apache.maven.project.MavenProject;
import org.apache.maven.project.ProjectDependenciesResolver;
import org.eclipse.aether.RepositorySystemSession;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.graph.DependencyNode;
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

  /** Returns the jars in Maven's order. One that is missing has the path where it belongs. */
  List<Path> of(MavenProject project) {
    DependencyNode graph = project.getDependencies().isEmpty() ? null : graphOf(project);
    if (graph == null) {
      return List.of();
    }
    List<DependencyNode> ordered = new ArrayList<>();
    addDepthFirst(graph, nearest(graph), ordered);
    return ordered.stream()
        .filter(this::isExternalJar)
        .map(node -> fileOf(node.getArtifact()))
        // An IDE answers with the output folder of a project that is open in it.
        .filter(file -> !Files.isDirectory(file))
        .toList();
  }

  private @Nullable DependencyNode graphOf(MavenProject project) {
    try {
      return resolver
          .resolve(
              new DefaultDependencyResolutionRequest(project, session)
                  .setResolutionFilter((node, parents) -> isExternalJar(node)))
          .getDependencyGraph();
    } catch (DependencyResolutionException incomplete) {
      return incomplete.getResult().getDependencyGraph();
    }
  }

  private boolean isExternalJar(DependencyNode node) {
    Artifact artifact = node.getArtifact();
    return node.getDependency() != null
        && !isForTests(node)
        && artifact.getExtension().equals("jar")
        && !NO_CODE.contains(artifact.getClassifier())
        && !siblings.contains(artifact.getGroupId() + ":" + artifact.getArtifactId());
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

  /** After one POM that it cannot read, Maven resolves no jar, not even those that it has. */
  private Path fileOf(Artifact artifact) {
    Path file =
        artifact.getFile() != null
            ? artifact.getFile().toPath()
            : session
                .getLocalRepository()
                .getBasedir()
                .toPath()
                .resolve(session.getLocalRepositoryManager().getPathForLocalArtifact(artifact));
    return file.toAbsolutePath();
  }
}
