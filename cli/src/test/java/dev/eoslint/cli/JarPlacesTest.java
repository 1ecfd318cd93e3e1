package dev.eoslint.cli;

import static dev.eoslint.cli.StarterProject.IN_JAR;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.reports.MapFormat;
import dev.eoslint.reports.ReportFormat;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How the formats show places in a jar, and a jar that is damaged. */
final class JarPlacesTest {

  @TempDir private Path folder;

  private StarterProject starter;

  @BeforeEach
  void createProject() throws IOException {
    starter = StarterProject.create(folder);
    starter.project().write("../machine jars/torn-2.0.jar", "no zip");
  }

  private String run(String command, String format) {
    Call.Outcome outcome =
        starter.project().run(command, "--classpath=../machine jars/*", "--format=" + format);
    assertThat(outcome.exitCode()).as(outcome.err()).isBetween(0, 1);
    return outcome.out() + outcome.err();
  }

  @Test
  void noFormatHasAMachinePathOfAJar() {
    assertThat(
            Stream.concat(
                ReportFormat.words().stream().map(format -> run("check", format)),
                MapFormat.words().stream().map(format -> run("map", format))))
        .allSatisfy(report ->
            assertThat(report)
                .doesNotContain(
                    "machine jars", "machine%20jars", "/orders/shop-kafka", "/orders/torn"));
  }

  @Test
  void sarifKeepsThemOutOfTheRepository() {
    assertThat(run("check", "sarif"))
        .containsPattern("Clients.java\",\\s*\"uriBaseId\" ?: \"LIBRARIES\"")
        .contains("(" + IN_JAR + ":")
        .doesNotContainPattern("\\.jar[^\"]*\",\\s*\"uriBaseId\" ?: \"SRCROOT\"");
  }

  @Test
  void buildServersGetNoFileToLinkTo() {
    assertThat(run("check", "github"))
        .contains(IN_JAR, "torn-2.0.jar")
        .doesNotContainPattern("file=[^,]*\\.jar");
    assertThat(run("check", "junit"))
        .contains(IN_JAR, "torn-2.0.jar")
        .doesNotContainPattern("file=\"[^\"]*\\.jar");
    assertThat(run("check", "sonar"))
        .contains(IN_JAR)
        .doesNotContainPattern("filePath\" ?: \"[^\"]*\\.jar");
  }

  @Test
  void theCommittedMapHasNoVersionOfAJar() {
    assertThat(run("map", "markdown")).contains("`orders/torn.jar`").doesNotContain("-1.2.jar");
  }
}
