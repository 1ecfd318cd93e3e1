package dev.eoslint.maven;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.check.DependencyKind;
import java.io.File;
import java.util.List;
import org.apache.maven.model.Dependency;
import org.apache.maven.project.MavenProject;
import org.junit.jupiter.api.Test;

final class DeclaredDependenciesTest {

  private final MavenProject parent = module("");
  private final MavenProject money = module("money", "org.slf4j:slf4j-api");
  private final MavenProject client = module("client", "com.inn:money");
  private final MavenProject events = module("events", "com.inn.platform:runtime");
  private final MavenProject booking =
      module("booking", "com.inn:client", "com.inn:events", "org.apache.kafka:kafka-clients");
  private final MavenProject website =
      module("website", "org.springframework:spring-web", "com.inn:booking:test");
  private final List<MavenProject> all = List.of(parent, money, client, events, booking, website);
  private final DeclaredDependencies declared = new DeclaredDependencies(all);

  @Test
  void libraryRunsWithItsUsersAndAllThatTheyUse() {
    assertThat(declared.around(List.of(money))).containsExactly(money, client, events, booking);
  }

  @Test
  void dependencyOfTestsConnectsNothing() {
    assertThat(declared.around(List.of(website))).containsExactly(website);
  }

  @Test
  void filesOfAParentServeTheModulesInItsFolder() {
    assertThat(declared.around(List.of(parent))).isEqualTo(all);
  }

  @Test
  void onlyExternalDependenciesHaveAKind() {
    assertThat(all)
        .filteredOn(each -> declared.has(DependencyKind.UNKNOWN, List.of(each)))
        .containsExactly(events);
    assertThat(all)
        .filteredOn(each -> declared.has(DependencyKind.KAFKA, List.of(each)))
        .containsExactly(booking);
  }

  /** Takes each dependency as {@code group:artifact[:scope]}. */
  private static MavenProject module(String name, String... dependencies) {
    MavenProject module = new MavenProject();
    module.setGroupId("com.inn");
    module.setArtifactId(name);
    module.setFile(new File("inn/" + name + "/pom.xml").getAbsoluteFile());
    for (String coordinates : dependencies) {
      String[] parts = coordinates.split(":", -1);
      Dependency dependency = new Dependency();
      dependency.setGroupId(parts[0]);
      dependency.setArtifactId(parts[1]);
      dependency.setScope(parts.length > 2 ? parts[2] : "compile");
      module.getModel().addDependency(dependency);
    }
    return module;
  }
}
