package dev.eoslint.maven;

import java.util.List;
import java.util.stream.Stream;
import org.apache.maven.project.MavenProject;

/**
 * The source roots that {@code build-helper-maven-plugin} adds to a project. They are taken from
 * the effective POM, so that they are the same before and after that plugin has run.
 */
record AddedRoots(MavenProject project) {
  private static final String PLUGIN = "org.codehaus.mojo:build-helper-maven-plugin";

  List<String> sources() {
    return addedBy("add-source");
  }

  List<String> tests() {
    return addedBy("add-test-source");
  }

  private List<String> addedBy(String goal) {
    return Stream.ofNullable(project.getPlugin(PLUGIN))
        .flatMap(plugin -> plugin.getExecutions().stream())
        .filter(each -> each.getGoals().contains(goal) && !"none".equals(each.getPhase()))
        .flatMap(each -> ConfiguredList.of(each, "sources").stream())
        .toList();
  }
}
