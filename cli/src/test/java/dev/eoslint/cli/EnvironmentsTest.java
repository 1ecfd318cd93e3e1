package dev.eoslint.cli;

import static dev.eoslint.cli.DeployedRentals.AUTO_COMMITS;
import static dev.eoslint.cli.DeployedRentals.NOT_CHECKED;
import static dev.eoslint.cli.DeployedRentals.PACKAGED;
import static dev.eoslint.cli.DeployedRentals.deployment;
import static dev.eoslint.cli.SharedLibraryProject.RENTALS;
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

/** Each environment of a service is judged with its own settings. */
final class EnvironmentsTest {
  private static final String GATE = "--min-severity=warning";
  private static final String LISTENER = RENTALS + SOURCES + "Starts.java";
  private static final String UNIQUE = "rentals-${HOSTNAME:${random.uuid}}-";

  private static final String READ_VARIABLE = "env: [{name: VARIABLE, value: 'false'}]";

  private ScratchProject project;

  @BeforeEach
  void create(@TempDir Path folder) throws Exception {
    project = SharedLibraryProject.create(folder);
  }

  @Test
  void oneFindingNamesAllEnvironmentsWithTheMistake() throws IOException {
    project.replace(PACKAGED, UNIQUE, "${TX:rentals-}");
    write("k8s/prod/app.yaml", deployment("replicas: 3", ""));
    write("k8s/qa/app.yaml", deployment("", ""));
    write("k8s/staging/app.yaml", deployment("", "env: [{name: TX, value: 'tx-${random.uuid}'}]"));
    write("k8s/dev/app.yaml", deployment("", "env: [{name: VARIABLE, value: 'true'}]"));

    assertThat(project.findings(GATE)).containsExactly(PACKAGED + " " + ScratchProject.REPLICAS);
    assertThat(project.run("why", PACKAGED).out())
        .contains(
            "the environments 'prod', 'qa'.",
            "staging: unique to each instance (k8s/staging/app.yaml:10)");

    project.replace(
        PACKAGED,
        Repositories.PREFIX,
        "# eoslint:ignore["
            + ScratchProject.REPLICAS
            + "] a leader is elected\n"
            + Repositories.PREFIX);
    assertThat(project.findings(GATE)).isEmpty();

    project.move("k8s/prod/app.yaml", "k8s/local/app.yaml");
    assertThat(project.findings(GATE)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          Deployment; replicas: 1; 1
          Deployment; strategy: {rollingUpdate: {maxSurge: 0}}; 1
          Deployment; strategy: {type: Recreate}; 0
          StatefulSet; replicas: 1; 0
          StatefulSet; replicas: ${COUNT}; 1
          """)
  void oneReplicaExcusesAConstantIdOnlyIfItStopsFirst(String kind, String spec, int exitCode)
      throws IOException {
    project.replace(PACKAGED, UNIQUE, "rentals-");
    write("k8s/app.yaml", deployment(spec, "").replace("Deployment", kind));

    assertThat(project.run().exitCode()).isEqualTo(exitCode);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          /config; ''; 1
          /app/config/kafka; workingDir: /app; 1
          /config; workingDir: /app; 0
          /etc/rentals; ''; 0
          /etc/rentals; env: [{name: SPRING_CONFIG_IMPORT, value: 'file:/etc/rentals/'}]; 1
          """)
  void mountedFileCountsWhereBootLoadsIt(String folder, String ofContainer, int exitCode)
      throws IOException {
    write(
        "k8s/app.yaml",
        deployment(
            "",
            ofContainer
                + "~          volumeMounts: [{name: own, mountPath: "
                + folder
                + "}]~      volumes: [{name: own, secret: {secretName: own}}]"));
    write(
        "k8s/secret.yaml",
        "kind: Secret~metadata: {name: own}~stringData:~  application.yml: |~    KEY: true");

    assertThat(project.run("--no-fail-on-unchecked").exitCode()).isEqualTo(exitCode);
    assertThat(project.run().exitCode()).isOne();
  }

  @ParameterizedTest
  @ValueSource(strings = {"deploy/chart/environments/prod.yaml", "deploy/prod/values.yaml"})
  void valuesFileCanHaveAnyNameAndFolder(String file) throws IOException {
    addChart("{{ .Values.auto }}");
    write(file, "auto: true");

    assertThat(project.findings(GATE)).containsExactly(file + AUTO_COMMITS);
  }

  @Test
  void valuesFilesAreLayeredByTheirNames() throws IOException {
    addChart("{{ .Values.auto }}");
    write("deploy/chart/values-common.yaml", "auto: true");
    write("deploy/chart/values-prod.yaml", "auto: false");
    write("deploy/chart/values-prod-eu.yaml", "region: eu");
    assertThat(project.findings(GATE)).isEmpty();

    write("deploy/chart/values-qa.yaml", "region: eu");
    assertThat(project.findings(GATE))
        .containsExactly("deploy/chart/values-common.yaml" + AUTO_COMMITS);
  }

  @Test
  void productionsProfileCountsIfOnlyStagingIsInTheRepository() throws IOException {
    String profile = PACKAGED.replace("application", "application-prod");
    write(profile, "KEY=true");
    write("k8s/staging/app.yaml", deployment("", "args: [--spring.profiles.active=staging]"));

    assertThat(project.findings(GATE)).containsExactly(profile + AUTO_COMMITS);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "envFrom: [{configMapRef: {name: elsewhere}}]",
        "args: [--spring.profiles.active=__PROFILE__]"
      })
  void profilesThatAreSetElsewhereStayOpen(String ofContainer) throws IOException {
    write(PACKAGED, project.read(PACKAGED) + "KEY=true");
    write(PACKAGED.replace("application", "application-kafka"), "KEY=false");
    write("k8s/staging/app.yaml", deployment("", "args: [--spring.profiles.active=kafka]"));
    write("k8s/prod/app.yaml", deployment("", ofContainer));

    assertThat(project.findings(GATE)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"base, prod, 0", "base, staging, 1", "prod, prod-eu, 0", "prod, prod-canary, 1"})
  void baseCountsUnlessItsOverlayTakesItsPlace(String base, String overlay, int exitCode)
      throws IOException {
    write("k8s/" + base + "/kustomization.yaml", "resources: [app.yaml]");
    write("k8s/" + base + "/app.yaml", deployment("", "env: [{name: VARIABLE, value: 'true'}]"));
    write(
        "k8s/" + overlay + "/kustomization.yaml",
        "resources: [../" + base + "]~patches: [{path: fix.yaml}]");
    write(
        "k8s/" + overlay + "/fix.yaml", deployment("", "env: [{name: VARIABLE, value: 'false'}]"));

    assertThat(project.run().exitCode()).isEqualTo(exitCode);
  }

  @Test
  void regionsOfOneKustomizationKeepTheirOwnConfigMaps() throws IOException {
    write("k8s/kustomization.yaml", "resources: [eu, us]");
    write("k8s/base/kustomization.yaml", "resources: [app.yaml]");
    write("k8s/base/app.yaml", deployment("", "envFrom: [{configMapRef: {name: own}}]"));
    for (String region : List.of("eu", "us")) {
      write(
          "k8s/" + region + "/kustomization.yaml",
          "resources: [../base]~namePrefix: %s-~configMapGenerator: [{name: own, literals: [VARIABLE=%s]}]"
              .formatted(region, region.equals("us")));
    }

    assertThat(project.findings(GATE)).containsExactly("k8s/us/kustomization.yaml" + AUTO_COMMITS);
  }

  @Test
  void twoWorkloadsOverlapEvenIfEachStopsFirst() throws IOException {
    project.replace(PACKAGED, UNIQUE, "rentals-");
    for (String color : List.of("blue", "green")) {
      write(
          "k8s/" + color + ".yaml",
          deployment("strategy: {type: Recreate}", "").replace("name: rentals", "name: " + color));
    }

    assertThat(project.findings(GATE)).containsExactly(PACKAGED + " " + ScratchProject.HARDCODED);
  }

  @Test
  void developersConstantDoesNotHideThePackagedOne() throws IOException {
    project.replace(PACKAGED, UNIQUE, "rentals-");
    write(
        "compose.yaml",
        "services:~  rentals: {image: bikes/rentals, environment: [SPRING_KAFKA_PRODUCER_TRANSACTION_ID_PREFIX=mine-]}");

    assertThat(project.findings(GATE)).containsExactly(PACKAGED + " " + ScratchProject.HARDCODED);
  }

  @Test
  void valueThatIsLostBesideOneThatArrivesIsAGap() throws IOException {
    addChart("{{ .Values.auto }}");
    write("deploy/chart/values-prod.yaml", "auto: false~isolationLevel: read_uncommitted");

    assertThat(project.run("--show-gaps").toString()).contains("values-prod.yaml:2");
  }

  @Test
  void variableCanGiveBootsFilesAnotherName() throws IOException {
    String other = PACKAGED.replace("application", "kafka");
    write(other, "KEY=true");
    write(
        "k8s/app.yaml",
        deployment("", "env: [{name: SPRING_CONFIG_NAME, value: 'application,kafka'}]"));

    assertThat(project.findings(GATE)).containsExactly(other + AUTO_COMMITS);
  }

  @Test
  void secretThatIsNotRenderedMayOverrideThePackagedValue() throws IOException {
    write(PACKAGED, project.read(PACKAGED) + "KEY=true");
    write("chart/Chart.yaml", "name: rentals");
    write("chart/values.yaml", "secrets: {VARIABLE: 'false'}");
    write("chart/templates/app.yaml", deployment("", "envFrom: [{secretRef: {name: own}}]"));

    assertThat(project.findings(GATE)).containsExactly("chart/values.yaml" + NOT_CHECKED);
    assertThat(project.run("--show-gaps").toString()).contains("chart/values.yaml:1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "VARIABLE: {{ .Values.own.VARIABLE | b64enc }}",
        "{{- range $k, $v := .Values.own }}~  {{ $k }}: {{ $v | b64enc | quote }}~  {{- end }}"
      })
  void chartCanEncodeASettingForItsSecret(String data) throws IOException {
    write("chart/Chart.yaml", "name: rentals");
    write("chart/values.yaml", "own: {VARIABLE: 'true'}");
    write("chart/templates/app.yaml", deployment("", "envFrom: [{secretRef: {name: own}}]"));
    write("chart/templates/secret.yaml", "kind: Secret~metadata: {name: own}~data:~  " + data);

    assertThat(project.findings(GATE)).containsExactly("chart/values.yaml" + AUTO_COMMITS);
  }

  @Test
  void podNameInAConfigMapStaysTextBesideAPlaceholder() throws IOException {
    write("chart/Chart.yaml", "name: rentals");
    write("chart/values.yaml", "prefix: ${spring.application.name:rentals}-$(POD_NAME)-");
    write(
        "chart/templates/app.yaml",
        deployment("replicas: 2", "envFrom: [{configMapRef: {name: own}}]"));
    write(
        "chart/templates/map.yaml",
        "kind: ConfigMap~metadata: {name: own}~data:~  SPRING_KAFKA_PRODUCER_TRANSACTION_ID_PREFIX: {{ .Values.prefix | quote }}");

    assertThat(project.findings(GATE))
        .containsExactly("chart/values.yaml " + ScratchProject.REPLICAS);
  }

  @ParameterizedTest
  @CsvSource({"'%1$s, %2$s', 0", "'%2$s, %1$s', 1"})
  void javaOptionGetsThePodsNameOnlyFromAnEarlierVariable(String order, int exitCode)
      throws IOException {
    String variables =
        order.formatted(
            "{name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}",
            "{name: JAVA_TOOL_OPTIONS, value: '-Dspring.kafka.producer.transaction-id-prefix=tx-$(POD_NAME)-'}");
    write("k8s/app.yaml", deployment("replicas: 2", "env: [" + variables + "]"));

    assertThat(project.run().exitCode()).isEqualTo(exitCode);
  }

  @Test
  void unknownLocationMayLoadAnyMountedFile() throws IOException {
    write(PACKAGED, project.read(PACKAGED) + "KEY=true");
    write(
        "k8s/app.yaml",
        deployment(
            "",
            "args: ['--spring.config.import=$(FILE)']~          volumeMounts: [{name: own, mountPath: /mnt}]~      volumes: [{name: own, configMap: {name: own}}]"));
    write(
        "k8s/map.yaml",
        "kind: ConfigMap~metadata: {name: own}~data:~  kafka.yml: |~    KEY: false");

    assertThat(project.findings(GATE)).containsExactly("k8s/map.yaml" + NOT_CHECKED);
    assertThat(project.run("--show-gaps").toString()).contains("k8s/map.yaml:5");
  }

  @Test
  void umbrellaChartOverridesAChartBesideIt() throws IOException {
    addChart("{{ .Values.auto }}");
    write(
        "deploy/all/Chart.yaml",
        "name: all~dependencies: [{name: rentals, alias: rent, repository: 'file://../chart'}]");
    write("deploy/all/values.yaml", "rent: {auto: true}");

    assertThat(project.findings(GATE)).containsExactly("deploy/all/values.yaml" + AUTO_COMMITS);
  }

  @Test
  void helmsDefaultReplacesFalse() throws IOException {
    addChart("{{ .Values.auto | default true | quote }}");

    assertThat(project.findings(GATE))
        .containsExactly("deploy/chart/templates/app.yaml" + AUTO_COMMITS);
  }

  @Test
  void composeFileOfProductionGoesOverTheMainFile() throws IOException {
    write(
        "compose.yaml",
        "services:~  rentals: {image: bikes/rentals, environment: [VARIABLE=false]}");
    write("compose.prod.yaml", "services:~  rentals: {environment: [VARIABLE=true]}");

    assertThat(project.findings(GATE)).containsExactly("compose.prod.yaml" + AUTO_COMMITS);
  }

  @Test
  void namedEnvironmentsStandSideBySideAndAPlainListStacks() throws IOException {
    write("ops/a.yml", "KEY: true");
    write("ops/b.yml", "KEY: false");
    assertThat(
            project.findings(GATE, "--configuration=eu:ops/a.yml", "--configuration=us:ops/b.yml"))
        .containsExactly("ops/a.yml" + AUTO_COMMITS);

    write(".eoslint.yml", "configuration:~  - eu: [ops/a.yml]~  - us: [ops/b.yml]");
    assertThat(project.run("why", LISTENER).out())
        .contains("eu: true (ops/a.yml:1)", "us: false (ops/b.yml:1)");

    write(".eoslint.yml", "configuration: [ops/a.yml, ops/b.yml]");
    assertThat(project.findings(GATE)).isEmpty();
  }

  @Test
  void renderedOutputTakesThePlaceOfItsChart() throws IOException {
    addChart("'true'");
    write("ops/rendered.yaml", deployment("", "env: [{name: VARIABLE, value: 'false'}]"));

    assertThat(project.findings(GATE)).hasSize(1);
    assertThat(project.findings(GATE, "--configuration=ops/rendered.yaml")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"VARIABLE=false, 0", "SPRING_KAFKA_CONSUMER_ISOLATION_LEVEL=read_committed, 1"})
  void unattachedFileWithTheSameKeyLowersAnError(String line, int exitCode) throws IOException {
    write(PACKAGED, project.read(PACKAGED) + "KEY=true");
    write("ops/prod.env", line);

    assertThat(project.findings(GATE, "--no-fail-on-unchecked"))
        .containsExactly(PACKAGED + AUTO_COMMITS);
    assertThat(project.run("--fail-on=error").exitCode()).isEqualTo(exitCode);
  }

  @Test
  void ownSettingsAreNoUnattachedFile() throws IOException {
    write(".eoslint.yml", "rules: {hardcoded-transactional-id: error}");

    assertThat(project.run("--show-gaps").toString()).doesNotContain(".eoslint.yml");
  }

  @Test
  void pipelineKeepsItsIdIfItsTopicDiffersByEnvironment() throws IOException {
    project.replace(LISTENER, "topics = \"Starts\"", "topics = \"${TOPIC}\"");
    write("k8s/prod/app.yaml", deployment("", "env: [{name: TOPIC, value: starts-p}]"));
    write("k8s/qa/app.yaml", deployment("", "env: [{name: TOPIC, value: starts-q}]"));

    assertThat(project.run("map", "--format=json").out())
        .contains("bikes.Starts.on\"", "starts-p", "starts-q")
        .doesNotContain("Starts.on(");
  }

  @Test
  void environmentsPastTheLimitAreGaps() throws IOException {
    for (int region = 10; region <= 26; region++) {
      write("k8s/prod-" + region + "/app.yaml", deployment("", READ_VARIABLE));
    }

    assertThat(project.run("--show-gaps").toString())
        .contains("'prod-26' was not checked")
        .doesNotContain("'prod-25' was not checked");
  }

  @Test
  void earlierStagesGiveWayToProductionAtTheLimit() throws IOException {
    for (int team = 10; team <= 25; team++) {
      write("k8s/a-qa-" + team + "/app.yaml", deployment("", READ_VARIABLE));
    }

    assertThat(project.run("--show-gaps").toString()).contains("'a-qa-25' was not checked");
  }

  @Test
  void namespacesTellManifestsOfOneFolderApart() throws IOException {
    write("k8s/a.yaml", deployment("", "").replace("rentals}", "rentals, namespace: prod}"));
    write(
        "k8s/b.yaml",
        deployment("", "env: [{name: VARIABLE, value: 'true'}]")
            .replace("rentals}", "rentals, namespace: dev}"));
    assertThat(project.findings(GATE)).isEmpty();

    project.replace("k8s/b.yaml", "dev", "qa");
    assertThat(project.findings(GATE)).containsExactly("k8s/b.yaml" + AUTO_COMMITS);
  }

  @Test
  void fileNamedForDevelopmentNeitherMakesNorHidesAMistake() throws IOException {
    write(
        "compose.dev.yaml",
        "services:~  rentals: {image: bikes/rentals, environment: [VARIABLE=true]}");
    assertThat(project.findings(GATE)).isEmpty();

    project.replace("compose.dev.yaml", "true", "false");
    write(PACKAGED, project.read(PACKAGED) + "KEY=true");
    assertThat(project.findings(GATE)).containsExactly(PACKAGED + AUTO_COMMITS);
  }

  @Test
  void idsOfTwoServicesClashOnlyWithinAStage() throws IOException {
    String single =
        deployment(
            "strategy: {type: Recreate}",
            "env: [{name: SPRING_KAFKA_PRODUCER_TRANSACTION_ID_PREFIX, value: tx-}]");
    write("k8s/prod/rentals.yaml", single);
    write("k8s/staging/repairs.yaml", single.replace("rentals", "repairs"));
    assertThat(project.findings(GATE, "--no-fail-on-unchecked")).isEmpty();

    write("k8s/qa/rentals.yaml", deployment("", ""));
    write("k8s/staging/rentals.yaml", single);
    assertThat(project.findings(GATE))
        .contains("k8s/staging/rentals.yaml transactional-id-reused-across-files");
  }

  private void addChart(String autoCommit) throws IOException {
    write("deploy/chart/Chart.yaml", "name: rentals");
    write("deploy/chart/values.yaml", "auto: false");
    write(
        "deploy/chart/templates/app.yaml",
        deployment("", "env:~          - name: VARIABLE~            value: " + autoCommit));
  }

  private void write(String file, String text) throws IOException {
    new DeployedRentals(project).write(file, text);
  }
}
