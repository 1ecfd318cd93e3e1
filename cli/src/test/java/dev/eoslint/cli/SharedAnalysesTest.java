package dev.eoslint.cli;

import static dev.eoslint.cli.DeployedRentals.AUTO_COMMITS;
import static dev.eoslint.cli.DeployedRentals.PACKAGED;
import static dev.eoslint.cli.DeployedRentals.deployment;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.source.Progress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Environments that differ in nothing that the application reads share one analysis. */
final class SharedAnalysesTest {
  private static final String LISTENER =
      SharedLibraryProject.RENTALS + SharedLibraryProject.SOURCES + "Starts.java";

  private DeployedRentals rentals;

  @BeforeEach
  void create(@TempDir Path folder) throws Exception {
    rentals = DeployedRentals.in(folder);
    rentals.write("chart/Chart.yaml", "name: rentals");
    rentals.write("chart/values.yaml", "env: {TZ: UTC}");
    rentals.write(
        "chart/templates/app.yaml",
        deployment(
            "",
            String.join(
                "~          ",
                "env:",
                "{{- range $name, $value := .Values.env }}",
                "- name: {{ $name }}",
                "  value: {{ $value | quote }}",
                "{{- end }}")));
  }

  @Test
  void unreadVariablesCostNoAnalysisAndKeepTheNames() throws IOException {
    rentals.addPackaged("KEY=true");
    region(10, "REGION: a");
    int once = analyses();
    for (int region = 11; region < 30; region++) {
      region(region, "REGION: r" + region + ", ONLY_IN_" + region + ": x");
    }

    assertThat(analyses()).isEqualTo(once);
    assertThat(rentals.results()).containsExactly(PACKAGED + AUTO_COMMITS);
    assertThat(rentals.project().run().out()).contains("'prod-10', 'prod-11'", "'prod-29'");
  }

  @Test
  void mistakeAfterManyEqualEnvironmentsIsFound() throws IOException {
    for (int region = 10; region < 30; region++) {
      region(region, "REGION: r" + region);
    }
    region(30, "VARIABLE: 'true'");

    assertThat(rentals.results()).containsExactly("chart/values-prod-30.yaml" + AUTO_COMMITS);
  }

  @Test
  void environmentPastTheLimitIsCheckedIfItSharesAnAnalysis() throws IOException {
    rentals.addPackaged("KEY=true");
    region(10, "REGION: a");
    for (int region = 11; region < 28; region++) {
      region(region, "VARIABLE: 'false'");
    }
    region(28, "REGION: b");

    assertThat(rentals.project().run("--show-gaps").toString())
        .contains("'prod-26' and 1 more were not checked", "environments 'prod-10', 'prod-28'");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          SPRING_KAFKA_CONSUMER_GROUPID                   |                     |
          SPRING_KAFKA_CONSUMER_PROPERTIES_FETCH_MIN_BYTES |                    |
          SPRING_APPLICATION_JSON                         |                     |
          REGION                                          | app.zone=${REGION}  |
          APP_ZONE                                        | app.zone=none       |
          REGION                                          |                     | System.getenv("REGION")
          APP_REGION                                      |                     | System.getenv("APP_" + "REGION")
          REGION                                          |                     | System.getenv().get("REGION")
          """)
  void variableThatIsReadGetsAnAnalysis(String name, String property, String topic)
      throws IOException {
    rentals.addPackaged(Objects.toString(property, ""));
    if (topic != null) {
      rentals.project().replace(LISTENER, "\"Starts-done\"", topic);
    }
    region(10, "OTHER: a");
    int once = analyses();
    region(11, name + ": b");

    assertThat(analyses()).isGreaterThan(once);
  }

  @Test
  void springVariableThatKafkaDoesNotUseCostsNoAnalysis() throws IOException {
    region(10, "SPRING_MAIL_HOST: a");
    int once = analyses();
    region(11, "SPRING_MAIL_HOST: b");

    assertThat(analyses()).isEqualTo(once);
  }

  @Test
  void profileThatEachEnvironmentRepeatsCostsNoAnalysis() throws IOException {
    region(10, "SPRING_PROFILES_ACTIVE: cloud");
    int once = analyses();
    region(11, "SPRING_PROFILES_ACTIVE: cloud");
    assertThat(analyses()).isEqualTo(once);

    region(12, "SPRING_PROFILES_ACTIVE: edge");
    assertThat(analyses()).isGreaterThan(once);
  }

  @Test
  void repeatedProfileGetsAnAnalysisIfAPlaceholderReadsIt() throws IOException {
    rentals.addPackaged("spring.kafka.consumer.client-id=${spring.profiles.active}");
    region(10, "SPRING_PROFILES_ACTIVE: cloud");
    int once = analyses();
    region(11, "SPRING_PROFILES_ACTIVE: cloud");

    assertThat(analyses()).isGreaterThan(once);
  }

  @Test
  void variableThatAnotherRefersToIsRead() throws IOException {
    rentals.write("chart/values.yaml", "env: {VARIABLE: '${AUTO}'}");
    region(10, "AUTO: 'false'");
    region(11, "AUTO: 'true'");

    assertThat(rentals.results()).singleElement().asString().endsWith(AUTO_COMMITS);
  }

  private void region(int number, String variables) throws IOException {
    rentals.write("chart/values-prod-" + number + ".yaml", "env: {" + variables + "}");
  }

  private int analyses() {
    AtomicInteger count = new AtomicInteger();
    Path root = rentals.project().root();
    ScratchProject.linter()
        .lint(
            new LintRequest(root, List.of(root), LintSettings.defaults()),
            new Progress() {
              @Override
              public void modulesScheduled(int modules) {
                count.addAndGet(modules);
              }
            });
    return count.get();
  }
}
