package dev.eoslint.maven;

import java.util.ArrayList;
import java.util.List;
import org.apache.maven.model.ConfigurationContainer;
import org.apache.maven.model.Plugin;
import org.apache.maven.project.MavenProject;

/** Tells from the effective POM of a project what {@code kotlin-maven-plugin} compiles. */
record KotlinCompilation(MavenProject project) {
  private static final String PLUGIN = "org.jetbrains.kotlin:kotlin-maven-plugin";

  /** Returns whether the project compiles Kotlin. A parent POM only hands the plugin down. */
  boolean exists() {
    return project.getPlugin(PLUGIN) != null && !"pom".equals(project.getPackaging());
  }

  /** Returns the source roots of Java and Kotlin, which may be relative to the project. */
  List<String> sourceRoots() {
    return roots(project.getCompileSourceRoots(), "compile", "src/main/kotlin");
  }

  List<String> testRoots() {
    return roots(project.getTestCompileSourceRoots(), "test-compile", "src/test/kotlin");
  }

  /**
   * Returns whether this session has compiled the project: only then has its artifact a file, which
   * the compiler plugin sets to the output folder and packaging to the jar.
   */
  boolean isDone() {
    return exists() && project.getArtifact() != null && project.getArtifact().getFile() != null;
  }

  boolean isPending() {
    return exists() && !isDone();
  }

  /** With {@code extensions}, the plugin adds the standard folder only once it runs. */
  private List<String> roots(List<String> ofMaven, String goal, String standard) {
    Plugin plugin = project.getPlugin(PLUGIN);
    if (plugin == null) {
      return ofMaven;
    }
    List<String> roots = new ArrayList<>(ofMaven);
    roots.add(standard);
    List<ConfigurationContainer> configured =
        new ArrayList<>(
            plugin.getExecutions().stream()
                .filter(each -> each.getGoals().contains(goal))
                .toList());
    if (configured.isEmpty()) {
      configured.add(plugin);
    }
    configured.forEach(each -> roots.addAll(ConfiguredList.of(each, "sourceDirs")));
    return roots;
  }
}
