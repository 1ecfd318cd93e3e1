package dev.eoslint.cli;

import static dev.eoslint.cli.DeployedRentals.AUTO_COMMITS;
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

/** A Compose service gets the settings of the files and services that it builds on. */
final class ComposeLayersTest {
  private DeployedRentals rentals;

  @BeforeEach
  void create(@TempDir Path folder) throws Exception {
    rentals = DeployedRentals.in(folder);
  }

  @ParameterizedTest
  @CsvSource({
    "Makefile, up:~\tdocker compose -f compose.yaml -f compose.prod.yaml up",
    "deploy.sh, docker compose --file compose.yaml --file=compose.prod.yaml up",
    ".env, COMPOSE_FILE=compose.yaml:compose.prod.yaml"
  })
  void scriptShowsThatFilesAreMerged(String script, String text) throws IOException {
    service("compose.yaml", "environment: [VARIABLE=true]");
    service("compose.prod.yaml", "restart: always");
    rentals.write(script, text);

    assertThat(rentals.results()).containsExactly("compose.yaml" + AUTO_COMMITS);
  }

  @Test
  void allFilesOfACommandAreMergedInTheirOrder() throws IOException {
    service("compose.yaml", "environment: [VARIABLE=false]");
    service("compose.kafka.yaml", "environment: [VARIABLE=true]");
    service("ops/compose.prod.yaml", "restart: always");
    rentals.write(
        "up.sh",
        "docker compose -f compose.yaml -f compose.kafka.yaml -f ops/compose.prod.yaml up");
    assertThat(rentals.results()).containsExactly("compose.kafka.yaml" + AUTO_COMMITS);

    rentals.write(
        "up.sh",
        "docker compose -f compose.kafka.yaml -f compose.yaml -f ops/compose.prod.yaml up");
    assertThat(rentals.results()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"true, false", "false, true"})
  void mainFileThatMayBeMergedProvesNothing(boolean packaged, boolean main) throws IOException {
    rentals.addPackaged("KEY=" + packaged);
    service("compose.yaml", "environment: [VARIABLE=" + main + "]");
    service("compose.prod.yaml", "restart: always");
    rentals.assertOnlyUnchecked();

    rentals.write("compose.override.yaml", "services:~  rentals: {ports: ['80:80']}");
    rentals.assertOnlyUnchecked();

    service("compose.prod.yaml", "environment: [VARIABLE=false]");
    assertThat(rentals.results()).isEmpty();
  }

  @Test
  void scriptShowsThatAFileStandsAlone() throws IOException {
    service("compose.yaml", "environment: [VARIABLE=true]");
    service("compose.prod.yaml", "restart: always");
    rentals.write("up.sh", "docker compose -f compose.prod.yaml up -d");

    assertThat(rentals.results()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"environment: [VARIABLE=true]", "environment: {VARIABLE: 'true'}"})
  void serviceGetsTheVariablesOfTheOneThatItExtends(String variables) throws IOException {
    String inherits = "extends: {file: shared/base.yml, service: app}";
    rentals.write(
        "shared/base.yml",
        "services:~  kafka-client: {" + variables + "}~  app: {extends: kafka-client}");
    service("compose.prod.yaml", inherits + ", environment: [TZ=UTC]");
    assertThat(rentals.results()).containsExactly("shared/base.yml" + AUTO_COMMITS);

    service("compose.prod.yaml", inherits + ", environment: [VARIABLE=false]");
    assertThat(rentals.results()).isEmpty();
  }

  @Test
  void inheritedPathsStartAtTheirOwnFile() throws IOException {
    rentals.write(
        "ops/shared/base.yml",
        "services:~  app: {build: ../../backend/rentals, env_file: kafka.env}");
    rentals.write("ops/shared/kafka.env", "VARIABLE=true");
    rentals.write(
        "ops/compose.prod.yaml",
        "services:~  web: {extends: {file: shared/base.yml, service: app}}");

    assertThat(rentals.results()).containsExactly("ops/shared/kafka.env" + AUTO_COMMITS);
  }

  @Test
  void inheritedVariableBeatsTheOwnEnvFile() throws IOException {
    rentals.write("base.yml", "services:~  app: {environment: [VARIABLE=true]}");
    rentals.write("own.env", "VARIABLE=false");
    service("compose.prod.yaml", "extends: {file: base.yml, service: app}, env_file: own.env");

    assertThat(rentals.results()).contains("base.yml" + AUTO_COMMITS);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          environment: [VARIABLE=true]       | env_file: off.env                | compose.yaml
          environment: [VARIABLE=false]      | env_file: on.env                 |
          env_file: off.env                  | env_file: on.env                 | on.env
          env_file: on.env                   | env_file: [on.env, off.env]      |
          env_file: on.env                   | environment: [VARIABLE=false]    |
          environment: [JAVA_OPTS=-DKEY=true] | environment: [JAVA_OPTS=-Xmx1g] |
          command: [--KEY=true]              | command: --debug                 |
          command: [--KEY=true]              | environment: [TZ=UTC]            | compose.yaml
          environment: [VARIABLE=true]       | environment: !override [TZ=UTC]  |
          environment: [VARIABLE=true]       | environment: !reset null         |
          env_file: on.env                   | env_file: !reset []              |
          env_file: on.env, environment: [VARIABLE=false] | environment: !override {TZ: UTC} | on.env
          """)
  void filesAreMergedBeforeVariablesAreWorkedOut(String first, String second, String harmful)
      throws IOException {
    if ((first + second).contains("on.env")) {
      rentals.write("on.env", "VARIABLE=true");
    }
    if ((first + second).contains("off.env")) {
      rentals.write("off.env", "VARIABLE=false");
    }
    service("compose.yaml", first);
    service("compose.prod.yaml", second);
    rentals.write("up.sh", "docker compose -f compose.yaml -f compose.prod.yaml up");

    assertThat(rentals.results())
        .isEqualTo(harmful == null ? List.of() : List.of(harmful + AUTO_COMMITS));
  }

  @Test
  void tagReplacesAWholeService() throws IOException {
    service("compose.yaml", "environment: [VARIABLE=true]");
    rentals.write("compose.prod.yaml", "services:~  rentals: !override {image: bikes/rentals}");
    rentals.write("up.sh", "docker compose -f compose.yaml -f compose.prod.yaml up");

    assertThat(rentals.results()).isEmpty();
  }

  @Test
  void envFileProvesNothingWhereTheMainFileMayBeatIt() throws IOException {
    rentals.write("off.env", "VARIABLE=false");
    service("compose.yaml", "environment: [VARIABLE=true]");
    service("compose.prod.yaml", "env_file: off.env");

    rentals.assertOnlyUnchecked();
  }

  @Test
  void mainFileBeatsTheEnvFileOfItsOverrideFile() throws IOException {
    rentals.write("off.env", "VARIABLE=false");
    service("compose.yaml", "deploy: {replicas: 2}, environment: [VARIABLE=true]");
    rentals.write("compose.override.yaml", "services:~  rentals: {env_file: off.env}");

    assertThat(rentals.results()).containsExactly("compose.yaml" + AUTO_COMMITS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"{file: missing.yml, service: app}", "missing", "rentals"})
  void baseThatCannotBeFoundIsNotChecked(String base) throws IOException {
    service("compose.prod.yaml", "extends: " + base);

    rentals.assertOnlyUnchecked();
  }

  private void service(String file, String fields) throws IOException {
    rentals.write(file, "services:~  rentals: {image: bikes/rentals, " + fields + "}");
  }
}
