package dev.eoslint.cli;

import static dev.eoslint.cli.DeployedRentals.NOT_CHECKED;
import static dev.eoslint.cli.SharedLibraryProject.PROPERTIES;
import static dev.eoslint.cli.SharedLibraryProject.RENTALS;
import static dev.eoslint.cli.SharedLibraryProject.REPAIRS;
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

/** The settings that a service gets in production lie over its packaged ones. */
final class ProductionSettingsTest {
  private static final String GATE = "--min-severity=warning";
  private static final String AUTO_COMMITS = " auto-commit-in-transactional-loop";
  private static final String KEY = "spring.kafka.consumer.enable-auto-commit";
  private static final String VARIABLE = "SPRING_KAFKA_CONSUMER_ENABLE_AUTO_COMMIT";
  private static final String CONFIG_MAP = "kind: ConfigMap\nmetadata: {name: tuning}\ndata:\n";
  private static final String WORKLOAD =
      """
      kind: Deployment
      metadata: {name: rentals}
      spec:
        template:
          spec:
            volumes: [{name: tuning, configMap: {name: tuning}}]
            containers:
              - image: bikes/rentals
                envFrom: [{configMapRef: {name: tuning}}]
                volumeMounts: [{name: tuning, mountPath: /config}]
      """;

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
          prod.properties; ''; KEY=true
          application-eu.yml; ''; KEY: true
          prod.env; ''; VARIABLE=true
          release.yml; '#values.app'; values: {app: {KEY: true}}
          task.json; '#environment'; {"environment": [{"name": "VARIABLE", "value": "true"}]}
          stack.yml; '#environment'; environment: [VARIABLE=true]
          map.yml; '#data.x.properties'; data:~  x.properties: |~    KEY=true
          """)
  void fileIsAGapUntilTheSettingsNameIt(String name, String part, String text) throws IOException {
    String file = "ops/" + name;
    project.write(file, expand(text));
    assertThat(project.findings(GATE)).containsExactly(file + NOT_CHECKED);
    assertThat(project.run("--show-gaps").toString()).contains(file, "under 'configuration'");

    project.write(".eoslint.yml", "configuration:\n  %s: ['%s']".formatted(RENTALS, file + part));
    assertThat(project.findings(GATE, RENTALS)).containsExactly(file + AUTO_COMMITS);
    assertThat(project.findings(GATE, REPAIRS)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "gone.yml, is missing",
    "../prod.yml, is outside",
    "bad.yml, is malformed",
    "good.yml#app, nothing under 'app'"
  })
  void unusableFileIsAnErrorAtItsEntry(String entry, String reason) throws IOException {
    project.write("bad.yml", "a: [");
    project.write("good.yml", "a: b");
    project.write(".eoslint.yml", "configuration:\n  - " + entry);

    Call.Outcome outcome = project.run(RENTALS);

    assertThat(outcome.exitCode()).isEqualTo(2);
    assertThat(outcome.err()).contains(".eoslint.yml:2:5", reason);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          application.yml: |~    KEY: {{ .Values.it }}; it: true
          application.yml: |~{{ .Values.it | indent 4 }}; it: |~  KEY: true
          application.properties: |~    {{- if .Values.on }}~    KEY={{ .Values.it }}~    {{- end }}; on: true~it: true
          {{- toYaml .Values.it | nindent 2 }}; it:~  application.yml: |~    KEY: true
          {{- range $k, $v := .Values.it }}~  {{ $k }}: {{ $v | quote }}~  {{- end }}; it: {VARIABLE: true}
          """)
  void valueInAChartsConfigMapIsReportedInItsValuesFile(String data, String values)
      throws IOException {
    addChart("");
    project.write("chart/templates/map.yaml", CONFIG_MAP + "  " + expand(data));
    project.write("chart/values.yaml", expand(values).replace("true", "false"));
    project.write("chart/values-dev.yaml", expand(values));
    assertThat(project.findings(GATE, "--no-fail-on-unchecked")).isEmpty();

    project.write("chart/values-prod.yaml", expand(values));
    assertThat(project.findings(GATE)).containsExactly("chart/values-prod.yaml" + AUTO_COMMITS);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{{- with .Values.env }}~env:~{{- toYaml . | nindent 12 }}~{{- end }}",
        "env:~{{- range .Values.env }}~- name: {{ .name }}~  value: {{ .value | quote }}~{{- end }}"
      })
  void variableOfAChartGetsAdviceInItsOwnSpelling(String template) throws IOException {
    addChart(expand(template).indent(10));
    project.write("chart/values.yaml", "env: []");
    project.write("chart/values-dev.yaml", expand("env: [{name: VARIABLE, value: 'true'}]"));
    assertThat(project.findings(GATE)).isEmpty();

    project.write(
        "chart/values-eu.yaml",
        expand("env: [{name: VARIABLE, value: 'true'}, {name: A, value: b}]"));

    assertThat(project.run(GATE).out())
        .contains("chart/values-eu.yaml:1", "Set " + VARIABLE + " to false");
  }

  @Test
  void eachRegionsGeneratedFileIsJudged() throws IOException {
    project.write("k8s/base/rentals.yaml", WORKLOAD);
    for (String region : List.of("eu", "us")) {
      project.write(
          "k8s/" + region + "/kustomization.yaml",
          "configMapGenerator: [{name: tuning, files: [application.yml=own.yml]}]");
      project.write("k8s/" + region + "/own.yml", KEY + ": " + region.equals("us"));
    }

    assertThat(project.findings(GATE)).containsExactly("k8s/us/own.yml" + AUTO_COMMITS);

    project.write(".eoslint.yml", "activeProfiles: [default]");
    assertThat(project.findings(GATE)).containsExactly("k8s/us/own.yml" + AUTO_COMMITS);
  }

  @Test
  void configMapsOfOneNameStayWithTheirServices() throws IOException {
    for (String service : List.of("rentals", "repairs")) {
      project.write("k8s/" + service + "/app.yaml", WORKLOAD.replace("rentals", service));
      project.write(
          "k8s/" + service + "/map.yaml",
          CONFIG_MAP + expand("  application.yml: |~    KEY: " + service.equals("repairs")));
    }

    assertThat(project.findings(GATE, RENTALS)).isEmpty();
    assertThat(project.findings(GATE, REPAIRS))
        .containsExactly("k8s/repairs/map.yaml" + AUTO_COMMITS);
  }

  @Test
  void fileOfASidecarOrOfDevelopmentIsLeftOut() throws IOException {
    project.write("k8s/rentals.yaml", WORKLOAD);
    project.write("k8s/dev/map.yaml", CONFIG_MAP + expand("  application.yml: |~    KEY: true"));
    assertThat(project.findings(GATE)).isEmpty();

    project.move("k8s/dev/map.yaml", "k8s/map.yaml");
    project.write(
        "k8s/rentals.yaml",
        WORKLOAD.replace("bikes/rentals", "bikes/audit")
            + "        - {name: app, image: bikes/rentals}\n");
    assertThat(project.findings(GATE)).isEmpty();
  }

  @Test
  void wholeConfigMapCanBeNamed() throws IOException {
    project.write("k8s/map.yaml", CONFIG_MAP + expand("  application.yml: |~    KEY: true"));
    project.write(".eoslint.yml", "configuration: [k8s/map.yaml]");

    assertThat(project.findings(GATE)).containsExactly("k8s/map.yaml" + AUTO_COMMITS);
  }

  @Test
  void fileThatGivesNoneOfItsKafkaSettingsIsAnError() throws IOException {
    project.write("ops/release.yaml", expand("values: {app: {KEY: true}}"));
    project.write(".eoslint.yml", "configuration: [ops/release.yaml]");

    Call.Outcome outcome = project.run();

    assertThat(outcome.exitCode()).isEqualTo(2);
    assertThat(outcome.err()).contains(".eoslint.yml:1:17", "ops/release.yaml", "FILE#KEY");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          search-locations=classpath:/b,classpath:/a; b/rentals.yml; a/application.yml
          search-locations=classpath:/a,classpath:/a/{profile}; a/rentals.yml; a/prod/rentals.yml
          """)
  void laterLocationOfAConfigServerWins(String locations, String earlier, String later)
      throws IOException {
    String resources = "backend/server/src/main/resources/";
    SharedLibraryProject.addService(project, "server");
    project.write(
        "backend/server" + PROPERTIES,
        "spring.profiles.active=native\nspring.cloud.config.server.native." + locations);
    project.write(
        RENTALS + PROPERTIES,
        project.read(RENTALS + PROPERTIES)
            + "spring.application.name=rentals\nspring.config.import=configserver:");
    project.write(resources + earlier, KEY + ": false");
    project.write(resources + later, KEY + ": true");

    assertThat(project.findings(GATE, RENTALS)).containsExactly(resources + later + AUTO_COMMITS);
  }

  @Test
  void configServersFolderInItsWorkingDirectoryReachesOnlyItsClients() throws IOException {
    SharedLibraryProject.addService(project, "server");
    project.write(
        "backend/server" + PROPERTIES,
        "spring.profiles.active=native\nspring.cloud.config.server.native.search-locations=file:/${user.dir}/served");
    project.write("backend/served/application.yml", KEY + ": true");
    assertThat(project.findings(GATE, RENTALS)).isEmpty();

    project.write(
        RENTALS + PROPERTIES,
        project.read(RENTALS + PROPERTIES) + "spring.config.import=configserver:");
    assertThat(project.findings(GATE, RENTALS))
        .containsExactly("backend/served/application.yml" + AUTO_COMMITS);
  }

  @Test
  void configMapCountsAtItsLineAndOnlyIfItIsMounted() throws IOException {
    project.write("k8s/rentals.yaml", WORKLOAD);
    project.write(
        "k8s/map.yaml",
        (CONFIG_MAP + expand("  application.yml: |~    a: b~    ---~    KEY: true"))
            .replace("\n", "\r\n"));
    assertThat(project.run(GATE).out()).contains("k8s/map.yaml:7:5");

    project.replace("k8s/rentals.yaml", "{name: tuning, mountPath: /config}", "");
    assertThat(project.findings(GATE)).containsExactly("k8s/map.yaml" + NOT_CHECKED);
  }

  @Test
  void findingInAConfigMapCanBeAccepted() throws IOException {
    project.write("k8s/rentals.yaml", WORKLOAD);
    project.write("k8s/map.yaml", CONFIG_MAP + expand("  application.yml: |~    KEY: true"));
    project.run("baseline");
    assertThat(project.findings(GATE)).isEmpty();

    project.replace(
        "k8s/map.yaml",
        KEY,
        "# eoslint:ignore[auto-commit-in-transactional-loop] replays are harmless\n    " + KEY);
    assertThat(project.findings(GATE, "--no-baseline")).isEmpty();
  }

  private void addChart(String ofContainer) throws IOException {
    project.write("chart/Chart.yaml", "name: rentals");
    project.write("chart/templates/rentals.yaml", WORKLOAD + ofContainer);
  }

  private static String expand(String text) {
    return text.replace("KEY", KEY).replace("VARIABLE", VARIABLE).replace('~', '\n') + "\n";
  }
}
