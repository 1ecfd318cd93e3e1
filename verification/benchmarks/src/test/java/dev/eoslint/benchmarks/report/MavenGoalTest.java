package dev.eoslint.benchmarks.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(OS.WINDOWS)
final class MavenGoalTest {

  /** Logs its arguments, and writes a report to the file that the last one names. */
  private static final String REPORTING =
      """
      echo "$@"
      for last; do :; done
      mkdir -p target/eoslint
      echo '{"schemaVersion": 1, "summary": {"javaFiles": 7}}' >"${last#*=}"
      """;

  @TempDir private Path build;

  @Test
  void moduleIsCheckedWithThoseThatItNeeds() throws Exception {
    assertThat(maven(REPORTING).check("acme/shop", build, build.resolve("apps/orders")))
        .map(TreeReport::javaFiles)
        .contains(7);
    assertThat(Files.readString(build.resolve("target/eoslint/default.json.log")))
        .startsWith("--projects apps/orders --also-make ")
        .contains("dev.eoslint:eoslint-maven-plugin:1.2.3:check");
  }

  @Test
  void wholeBuildIsCheckedWithoutASelection() throws Exception {
    assertThat(maven(REPORTING).check("acme/shop", build, build)).isPresent();
    assertThat(Files.readString(build.resolve("target/eoslint/default.json.log")))
        .doesNotContain("--projects", "minimumSeverity", "failOnUnchecked");
  }

  @Test
  void buildThatFailsBeforeTheGoalDoesNotGetAnEarlierReport() throws Exception {
    assertThat(maven(REPORTING).check("acme/shop", build, build)).isPresent();

    assertThat(maven("exit 1").check("acme/shop", build, build)).isEmpty();
  }

  private static MavenGoal maven(String script) {
    return new MavenGoal(List.of("sh", "-c", script, "mvn"), "1.2.3");
  }
}
