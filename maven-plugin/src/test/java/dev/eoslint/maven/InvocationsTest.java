package dev.eoslint.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.maven.model.io.xpp3.MavenXpp3Reader;
import org.apache.maven.project.MavenProject;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class InvocationsTest {

  @TempDir private Path folder;
  private final MavenProject child = new MavenProject();
  private MavenProject parent;

  @BeforeEach
  void readParent() throws Exception {
    String pom =
        """
        <project><groupId>shop</groupId><artifactId>parent</artifactId><profiles>
          <profile><id>dev</id><activation><activeByDefault>true</activeByDefault></activation></profile>
          <profile><id>app</id><activation><file><exists>${basedir}/app</exists></file></activation></profile>
        </profiles></project>
        """;
    parent = new MavenProject(new MavenXpp3Reader().read(new StringReader(pom)));
    parent.setOriginalModel(parent.getModel());
    parent.setActiveProfiles(parent.getModel().getProfiles().subList(0, 1));
    child.setFile(folder.resolve("pom.xml").toFile());
  }

  @Test
  void defaultIsLeftToEachRevision() {
    child.setInjectedProfileIds("shop:parent:${revision}", List.of("dev"));

    assertThat(Invocations.triggered(parent, child)).isEmpty();
  }

  @Test
  void looksForTheChildsFileIfMavenDoesNotTell() throws Exception {
    assertThat(Invocations.triggered(parent, child)).isEmpty();

    Files.createFile(folder.resolve("app"));

    assertThat(Invocations.triggered(parent, child)).containsExactly("app");
  }
}
