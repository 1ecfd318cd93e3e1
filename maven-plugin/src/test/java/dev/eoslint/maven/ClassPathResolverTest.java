package dev.eoslint.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.maven.project.DependencyResolutionException;
import org.apache.maven.project.DependencyResolutionResult;
import org.apache.maven.project.MavenProject;
import org.apache.maven.project.ProjectDependenciesResolver;
import org.eclipse.aether.DefaultRepositorySystemSession;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.artifact.DefaultArtifact;
import org.eclipse.aether.graph.DefaultDependencyNode;
import org.eclipse.aether.graph.Dependency;
import org.eclipse.aether.graph.DependencyFilter;
import org.eclipse.aether.graph.DependencyNode;
import org.eclipse.aether.repository.LocalRepository;
import org.eclipse.aether.repository.LocalRepositoryManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ClassPathResolverTest {

  @TempDir private Path repository;

  private final List<String> asked = new ArrayList<>();

  @Test
  void givesTheExternalJarsAlsoThroughSiblingsAndAsksForNoOthers() {
    List<Path> jars =
        resolve(
            node("inn:shared:1", "compile", node("org:starter:2", "compile")),
            node("org:driver:1", "runtime"),
            node("org:container:1", "provided"),
            node("org:bundle:pom:1", "compile"),
            node("org:starter:jar:sources:2", "compile"),
            node("org:mocks:1", "test"));

    assertThat(jars).containsExactly(fetched("starter"), fetched("driver"), fetched("container"));
    assertThat(asked).containsExactly("starter", "driver", "container");
  }

  @Test
  void namesTheNearestVersionOfWhatCannotBeFetched() {
    assertThat(
            resolve(
                node("org:starter:2", "compile", node("org:gone:1", "compile")),
                node("org:gone:3", "compile")))
        .containsExactly(fetched("starter"), repository.resolve("gone-3.jar"));
  }

  private List<Path> resolve(DependencyNode... dependencies) {
    DependencyNode graph = node("inn:booking:1", "compile", dependencies);
    ProjectDependenciesResolver resolver =
        request -> {
          graph.getChildren().forEach(node -> fetch(node, request.getResolutionFilter()));
          DependencyResolutionResult result =
              stub(
                  DependencyResolutionResult.class,
                  (method, arguments) -> method.equals("getDependencyGraph") ? graph : List.of());
          if (asked.contains("gone")) {
            throw new DependencyResolutionException(result, "offline", new IOException());
          }
          return result;
        };
    DefaultRepositorySystemSession session = new DefaultRepositorySystemSession();
    session.setLocalRepositoryManager(
        stub(
            LocalRepositoryManager.class,
            (method, arguments) ->
                method.equals("getRepository")
                    ? new LocalRepository(repository.toFile())
                    : "gone-" + ((Artifact) arguments[0]).getVersion() + ".jar"));
    MavenProject project = new MavenProject();
    project.getModel().addDependency(new org.apache.maven.model.Dependency());
    return new ClassPathResolver(session, resolver, Set.of("inn:booking", "inn:shared"))
        .of(project);
  }

  private void fetch(DependencyNode node, DependencyFilter filter) {
    String name = node.getArtifact().getArtifactId();
    if (filter.accept(node, List.of())) {
      asked.add(name);
      if (!name.equals("gone")) {
        node.setArtifact(node.getArtifact().setFile(fetched(name).toFile()));
      }
    }
    node.getChildren().forEach(child -> fetch(child, filter));
  }

  private Path fetched(String name) {
    return repository.resolve(name + ".jar");
  }

  private static DependencyNode node(String coordinates, String scope, DependencyNode... children) {
    DependencyNode node =
        new DefaultDependencyNode(new Dependency(new DefaultArtifact(coordinates), scope));
    node.setChildren(List.of(children));
    return node;
  }

  private static <T> T stub(Class<T> type, Answer answer) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> answer.to(method.getName(), arguments)));
  }

  @FunctionalInterface
  private interface Answer {
    Object to(String method, Object[] arguments);
  }
}
