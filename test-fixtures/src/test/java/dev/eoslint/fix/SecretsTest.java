package dev.eoslint.fix;

import static dev.eoslint.fix.FixProject.PROPERTIES;
import static dev.eoslint.fix.FixProject.RELAY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.model.guarantee.GuaranteeMap;
import dev.eoslint.analyzer.source.Progress;
import dev.eoslint.fixtures.CompleteLinter;
import dev.eoslint.reports.Commands;
import dev.eoslint.reports.MapFormat;
import dev.eoslint.reports.ReportFormat;
import dev.eoslint.reports.ReportOptions;
import dev.eoslint.reports.UnifiedDiff;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A secret that reaches an id or a topic is in no output. It has no digit that would give it away.
 */
final class SecretsTest {

  private static final CompleteLinter LINTER = new CompleteLinter();
  private static final String PREFIX = "spring.kafka.producer.transaction-id-prefix=";
  private static final String POD =
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: relay
      spec:
        replicas: 2
        template:
          spec:
            containers:
              - name: relay
                image: relay
                env:
                  - %s
      ---
      kind: ConfigMap
      apiVersion: v1
      metadata:
        name: shared
      data:
        word: walrus
      """;

  @TempDir private Path root;
  private FixProject project;

  @BeforeEach
  void createProject() throws Exception {
    project = new FixProject(root).listener("");
  }

  static Stream<Arguments> masksAnIdAndATopicFromAPlaceholder() {
    return Stream.of(
        arguments("${api.secret}", "api.secret=walrus"),
        arguments("${db.pass}", "db.pass=walrus"),
        arguments("${api.token:walrus}", ""),
        arguments("${name}", "name=a${apiKey}\napiKey=walrus"),
        arguments("${db.password}", "db.password=${word}\nword=walrus"),
        arguments("${db.password}", "db.password=${WORD:walrus}"),
        arguments("${name}", "name=${DB_PASSWORD:walrus}"),
        arguments("${secrets.billing}", "secrets.billing=walrus"));
  }

  @ParameterizedTest
  @MethodSource
  void masksAnIdAndATopicFromAPlaceholder(String placeholder, String definitions) throws Exception {
    project
        .replace(RELAY, "\"orders\"", '"' + placeholder + '"')
        .write(PROPERTIES, PREFIX + "tx-" + placeholder + "-\n" + definitions + "\n");

    assertThat(everything()).contains("<value of ").doesNotContain("walrus");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "@Value(\"${api.secret}\") String name;",
        "@Value(\"${word}\") String password;",
        "@Value(\"${mail.password:walrus}\") String name;",
        "static final String API_KEY = \"walrus\"; String name = API_KEY.toUpperCase();",
        "String name = System.getenv().getOrDefault(\"DB_PASSWORD\", \"walrus\");"
      })
  void masksATopicThatCodePutsTogether(String field) throws Exception {
    project
        .listener(field.replace("@Value", "@org.springframework.beans.factory.annotation.Value"))
        .replace(
            RELAY,
            "\"invoices\"",
            field.endsWith("password;") ? "\"to-\" + password" : "\"to-\" + name")
        .write(PROPERTIES, "api.secret=walrus\nword=walrus\n");

    assertThat(everything()).doesNotContainIgnoringCase("walrus");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{name: API_TOKEN, value: walrus}",
        "{name: API_TOKEN, valueFrom: {configMapKeyRef: {name: shared, key: word}}}",
        "{name: JAVA_OPTS, value: -DAPI_TOKEN=walrus}"
      })
  void masksAVariableOfADeployment(String variable) throws Exception {
    project
        .write("k8s/relay.yaml", POD.formatted(variable))
        .write(PROPERTIES, PREFIX + "tx-${API_TOKEN}-\n");

    assertThat(everything()).contains("<value of API_TOKEN>").doesNotContain("walrus");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"app.topics.reset-password", "app.token-events", "app.password-reset.name"})
  void showsATopicThatIsOnlyAboutSecrets(String key) throws Exception {
    project
        .replace(RELAY, "\"orders\"", "\"${" + key + "}\"")
        .write(PROPERTIES, key + "=walrus\ndb.password=walrus\n");

    assertThat(everything()).contains("walrus").doesNotContain("<value of");
  }

  @Test
  void routesFollowTheRealTopics() throws Exception {
    project
        .listener(
            """
            @KafkaListener(topics = "${same.secret}", groupId = "next")
            void next(String order) { template.send("done", order); }

            @KafkaListener(topics = "${other.secret}", groupId = "apart")
            void apart(String order) { template.send("elsewhere", order); }

            @org.springframework.beans.factory.annotation.Value("${api.secret}") String topic;
            """)
        .replace(RELAY, "\"invoices\"", "topic")
        .write(PROPERTIES, "api.secret=walrus\nsame.secret=walrus\nother.secret=narwhal\n");

    GuaranteeMap map = LINTER.lint(root).guarantees().map();

    assertThat(map.routes())
        .singleElement()
        .satisfies(it -> assertThat(it.pipelines()).containsExactly("Relay.relay", "Relay.next"));
    assertThat(map.toString()).doesNotContain("walrus", "narwhal");
  }

  @Test
  void theDiffShowsAReferenceToASecret() throws Exception {
    project.write(PROPERTIES, "api.secret=walrus\n" + PREFIX + "tx-${api.secret}-\n");

    assertThat(diff()).contains("+" + PREFIX + "tx-${api.secret}-${HOSTNAME:${random.uuid}}-\n");
  }

  private String everything() throws Exception {
    LintResult result = LINTER.lint(root);
    ReportOptions options = new ReportOptions("1", root, true, Commands.COMMAND_LINE);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (ReportFormat format : ReportFormat.values()) {
      format.report(options).write(result, out);
    }
    for (MapFormat format : MapFormat.values()) {
      format.report(options).write(result, out);
    }
    // The language server shows the findings and the verdicts as they are.
    return out.toString(StandardCharsets.UTF_8)
        + result.findings()
        + result.guarantees().map()
        + diff();
  }

  private String diff() throws Exception {
    return LINTER.fixer(root, true).preview(Progress.NONE).changes().stream()
        .map(change -> new UnifiedDiff(change).text())
        .collect(Collectors.joining());
  }
}
