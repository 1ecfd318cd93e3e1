package dev.eoslint.maven;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.maven.model.Plugin;
import org.apache.maven.model.PluginExecution;
import org.apache.maven.project.MavenProject;
import org.codehaus.plexus.util.xml.Xpp3Dom;
import org.junit.jupiter.api.Test;

final class KotlinCompilationTest {

  private final MavenProject project = new MavenProject();
  private final KotlinCompilation kotlin = new KotlinCompilation(project);

  @Test
  void aJavaProjectHasNoKotlinRoots() {
    assertThat(kotlin.exists()).isFalse();
    assertThat(kotlin.sourceRoots()).isEmpty();
  }

  @Test
  void eachGoalHasItsOwnSourceDirs() {
    Plugin plugin = addPlugin();
    plugin.addExecution(execution("compile", "code"));
    plugin.addExecution(execution("test-compile", "specs"));

    assertThat(kotlin.exists()).isTrue();
    assertThat(kotlin.isDone()).isFalse();
    assertThat(kotlin.sourceRoots()).containsExactly("src/main/kotlin", "code");
    assertThat(kotlin.testRoots()).containsExactly("src/test/kotlin", "specs");
  }

  @Test
  void withExtensionsThePluginNeedsNoExecution() {
    Plugin plugin = addPlugin();
    plugin.setExtensions(true);
    plugin.setConfiguration(sourceDirs("code"));

    assertThat(kotlin.sourceRoots()).containsExactly("src/main/kotlin", "code");
  }

  private Plugin addPlugin() {
    Plugin plugin = new Plugin();
    plugin.setGroupId("org.jetbrains.kotlin");
    plugin.setArtifactId("kotlin-maven-plugin");
    project.getBuild().addPlugin(plugin);
    project.getBuild().flushPluginMap();
    return plugin;
  }

  private static PluginExecution execution(String goal, String folder) {
    PluginExecution execution = new PluginExecution();
    execution.addGoal(goal);
    execution.setConfiguration(sourceDirs(folder));
    return execution;
  }

  private static Xpp3Dom sourceDirs(String folder) {
    Xpp3Dom entry = new Xpp3Dom("sourceDir");
    entry.setValue(folder);
    Xpp3Dom list = new Xpp3Dom("sourceDirs");
    list.addChild(entry);
    Xpp3Dom configuration = new Xpp3Dom("configuration");
    configuration.addChild(list);
    return configuration;
  }
}
