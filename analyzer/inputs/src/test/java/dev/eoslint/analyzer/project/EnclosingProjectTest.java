package dev.eoslint.analyzer.project;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EnclosingProjectTest {
  @TempDir private Path folder;

  @BeforeEach
  void createProjects() {
    TreeOnDisk.in(folder)
        .withPom("maven", "parent", "<modules><module>services/a</module></modules>")
        .withPom("maven/services/a", "a", "")
        .withPom("maven/samples/b", "b", "")
        .with("maven/k8s/a.yaml", "")
        .with("gradle/settings.gradle", "include 'a'")
        .with("gradle/a/build.gradle", "")
        .with("gradle/sample/settings.gradle", "")
        .with("deployed/compose.yaml", "")
        .withPom("deployed/a", "a", "");
  }

  @ParameterizedTest
  @CsvSource({
    "maven/services/a/pom.xml, maven",
    "maven/services, maven",
    "maven/k8s/a.yaml, maven",
    "maven/samples/b/pom.xml, maven/samples/b",
    "gradle/a, gradle",
    "gradle/sample, gradle/sample",
    "deployed/a, deployed",
    "deployed/compose.yaml, deployed"
  })
  void findsTheOutermostBuild(String input, String project) {
    assertThat(EnclosingProject.of(folder.resolve(input))).contains(folder.resolve(project));
  }

  @Test
  void buildsSideBySideInARepositorySeeEachOther() {
    assertThat(EnclosingProject.within(folder, folder.resolve("gradle/a"))).isEqualTo(folder);
  }

  @Test
  void aProjectThatTheBuildAroundItLeavesOutStandsAlone() {
    Path sample = folder.resolve("maven/samples/b");

    assertThat(EnclosingProject.within(folder, sample.resolve("pom.xml"))).isEqualTo(sample);
  }
}
