package dev.eoslint.cli;

import static dev.eoslint.cli.SharedLibraryProject.LIBRARY;
import static dev.eoslint.cli.SharedLibraryProject.PROPERTIES;
import static dev.eoslint.cli.SharedLibraryProject.RENTALS;
import static dev.eoslint.cli.SharedLibraryProject.REPAIRS;
import static dev.eoslint.cli.SharedLibraryProject.SOURCES;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which of its settings and beans a Boot service runs with, and where a missing line belongs. */
final class SpringSettingsTest {
  private static final String GATE = "--min-severity=warning";
  private static final String AUTO_COMMITS = " auto-commit-in-transactional-loop";
  private static final String KEY = "spring.kafka.consumer.enable-auto-commit";

  private ScratchProject project;

  @BeforeEach
  void create(@TempDir Path folder) throws Exception {
    project = SharedLibraryProject.create(folder);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          @ConditionalOnProperty("starts"); starts=false; ''; false
          @ConditionalOnProperty("starts"); starts=${STARTS:false}; ''; true
          @ConditionalOnProperty("starts"); ''; ''; true
          @Profile("eu"); ''; ''; true
          @Profile("eu"); ''; activeProfiles: [us]; false
          """)
  void listenerIsLeftOutOnlyIfItsConditionCannotHold(
      String condition, String property, String settings, boolean runs) throws IOException {
    SharedLibraryProject.removeKey(project);
    project.replace(RENTALS + SOURCES + "Starts.java", "class Starts", condition + " class Starts");
    append(property);
    project.write(".eoslint.yml", settings);

    Call.Outcome outcome = project.run("--show-gaps", "--fail-on-gaps");

    assertThat(outcome.exitCode()).isEqualTo(runs ? 1 : 0);
    assertThat(outcome.toString().contains("switches its bean off")).isNotEqualTo(runs);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "@Value(\"${timer}\") boolean timer = false;",
        "static boolean timer; @Value(\"${timer}\") void set(boolean it) { Tuning.timer = it; }"
      })
  void injectedPropertyReplacesTheInitialValue(String member) throws IOException {
    append("timer=true");
    project.write(
        RENTALS + SOURCES + "Tuning.java",
        """
        package bikes;
        import org.springframework.beans.factory.annotation.Value;
        import org.springframework.context.annotation.*;
        import org.springframework.kafka.core.*;
        @Configuration class Tuning {
          %s
          @Bean ConsumerFactory<Object, Object> consumers() {
            return new DefaultKafkaConsumerFactory<>(
                java.util.Map.of("isolation.level", "read_committed", "enable.auto.commit", timer));
          }
        }
        """
            .formatted(member));

    assertThat(project.findings(GATE)).singleElement().asString().endsWith(AUTO_COMMITS);
  }

  @Test
  void listenerOfABeanMethodIsOffUntilSomeFileMaySwitchItOn() throws IOException {
    SharedLibraryProject.removeKey(project);
    append("rides.charged=false");
    project.replace(
        RENTALS + SOURCES + "Starts.java", "@org.springframework.stereotype.Component", "");
    project.replace(
        RENTALS + SOURCES + "App.java",
        "{}",
        "{ @Bean @ConditionalOnProperty(\"rides.charged\") Starts starts() { return new Starts(); } }");
    assertThat(project.findings(GATE)).isEmpty();

    project.write("ops/release.yaml", "values: {rides: {charged: true}}");
    assertThat(project.findings(GATE)).containsExactly(SharedLibraryProject.KEYLESS);
  }

  @Test
  void lineThatAllModulesAndProfilesLackIsOneFindingInTheCommonFile() throws IOException {
    project.replace(REPAIRS + "/pom.xml", "common", "other");
    SharedLibraryProject.addListener(project, LIBRARY, "Fines", "");
    project.write(RENTALS + PROPERTIES, "spring.application.name=rentals");
    for (String profile : List.of("local", "prod")) {
      project.write(
          RENTALS + PROPERTIES.replace(".", "-" + profile + "."),
          KEY + "=false\n" + Repositories.PREFIX + "rentals-${HOSTNAME}-");
    }

    assertThat(project.run(GATE).out().lines())
        .singleElement()
        .asString()
        .contains("In application.properties, set");
  }

  private void append(String line) throws IOException {
    project.write(RENTALS + PROPERTIES, project.read(RENTALS + PROPERTIES) + line + "\n");
  }
}
