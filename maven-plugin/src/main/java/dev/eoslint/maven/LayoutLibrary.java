package dev.eoslint.maven;

import java.net.MalformedURLException;
import java.util.List;
import java.util.Set;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.descriptor.PluginDescriptor;
import org.eclipse.aether.RepositoryException;
import org.eclipse.aether.RepositorySystem;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.artifact.DefaultArtifact;
import org.eclipse.aether.collection.CollectRequest;
import org.eclipse.aether.graph.Dependency;
import org.eclipse.aether.repository.RemoteRepository;
import org.eclipse.aether.resolution.ArtifactDescriptorRequest;
import org.eclipse.aether.resolution.ArtifactDescriptorResult;
import org.eclipse.aether.resolution.ArtifactResult;
import org.eclipse.aether.resolution.DependencyRequest;

/**
 * The library that lays out the diagrams of the HTML page. The plugin's POM excludes it from the
 * dependencies of {@code eoslint-reports}, so that only a build that writes the page downloads it.
 */
record LayoutLibrary(RepositorySystem repositories, MavenSession session, MojoExecution execution) {

  private static final String REPORTS = "eoslint-reports";
  private static final String CONTEXT = "plugin";
  private static final Set<String> AT_RUN_TIME = Set.of("compile", "runtime");

  /**
   * Puts the library on the class path of the plugin, and so of the JVMs that it starts later.
   *
   * @throws MojoExecutionException when it cannot be resolved
   */
  void load() throws MojoExecutionException {
    try {
      for (ArtifactResult jar : resolve()) {
        plugin().getClassRealm().addURL(jar.getArtifact().getFile().toURI().toURL());
      }
    } catch (RepositoryException | MalformedURLException failure) {
      throw new MojoExecutionException(
          ("The HTML page needs a layout library, which Maven could not resolve. Write the page"
                  + " once while Maven is online, or add %s:%s:%s to the dependencies of the plugin"
                  + " so that it is fetched with the plugin. %s")
              .formatted(
                  plugin().getGroupId(), REPORTS, plugin().getVersion(), failure.getMessage()),
          failure);
    }
  }

  /** Resolves what the reports depend on and the plugin lacks, from where plugins come. */
  private List<ArtifactResult> resolve() throws RepositoryException {
    List<RemoteRepository> remotes = session.getCurrentProject().getRemotePluginRepositories();
    Artifact reports =
        new DefaultArtifact(plugin().getGroupId(), REPORTS, "jar", plugin().getVersion());
    ArtifactDescriptorResult pom =
        repositories.readArtifactDescriptor(
            session.getRepositorySession(),
            new ArtifactDescriptorRequest(reports, remotes, CONTEXT));
    List<Dependency> lacking =
        pom.getDependencies().stream()
            .filter(each -> AT_RUN_TIME.contains(each.getScope()) && isLacking(each.getArtifact()))
            .toList();
    CollectRequest graph = new CollectRequest(lacking, pom.getManagedDependencies(), remotes);
    graph.setRequestContext(CONTEXT);
    return repositories
        .resolveDependencies(
            session.getRepositorySession(),
            new DependencyRequest(
                graph, (node, _) -> node.getDependency() != null && isLacking(node.getArtifact())))
        .getArtifactResults();
  }

  private boolean isLacking(Artifact artifact) {
    return !plugin()
        .getArtifactMap()
        .containsKey(artifact.getGroupId() + ":" + artifact.getArtifactId());
  }

  private PluginDescriptor plugin() {
    return execution.getMojoDescriptor().getPluginDescriptor();
  }
}
