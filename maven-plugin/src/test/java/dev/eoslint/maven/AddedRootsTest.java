package dev.eoslint.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.StringReader;
import org.apache.maven.model.io.xpp3.MavenXpp3Reader;
import org.apache.maven.project.MavenProject;
import org.junit.jupiter.api.Test;

final class AddedRootsTest {

  @Test
  void rootsAreKnownBeforeTheyAreAdded() throws Exception {
    String execution =
        "<execution><id>%2$s</id><phase>%3$s</phase><goals><goal>%1$s</goal></goals><configuration>"
            + "<sources><source>%2$s</source></sources></configuration></execution>";
    String pom =
        "<project><build><plugins><plugin><groupId>org.codehaus.mojo</groupId>"
            + "<artifactId>build-helper-maven-plugin</artifactId><executions>"
            + execution.formatted("add-source", "src/extra", "generate-sources")
            + execution.formatted("add-source", "src/unused", "none")
            + execution.formatted("add-test-source", "src/load", "generate-test-sources")
            + "</executions></plugin></plugins></build></project>";

    AddedRoots roots =
        new AddedRoots(new MavenProject(new MavenXpp3Reader().read(new StringReader(pom))));

    assertThat(roots.sources()).containsExactly("src/extra");
    assertThat(roots.tests()).containsExactly("src/load");
  }
}
