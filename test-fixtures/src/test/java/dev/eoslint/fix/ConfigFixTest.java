package dev.eoslint.fix;

import static dev.eoslint.fix.FixProject.PROPERTIES;
import static dev.eoslint.fix.FixProject.YAML;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** How fixes are written in properties and YAML. */
final class ConfigFixTest {

  @TempDir private Path root;
  private FixProject project;

  @BeforeEach
  void createProject() {
    project = new FixProject(root);
  }

  private static final String PREFIX =
      "spring.kafka.producer.transaction-id-prefix: tx-${HOSTNAME}-\n";

  static Stream<Arguments> addsAKeyInTheStyleOfTheFile() {
    return Stream.of(
        arguments(
            YAML,
            """
            spring:
                kafka:
                    consumer:
                        group-id: relay  # one per region
            +            isolation-level: read_committed

                    # the producer
                    producer:
                        transaction-id-prefix: tx-${HOSTNAME}-
            """),
        arguments(
            YAML,
            """
            spring:
               kafka:
                  producer:
                     transaction-id-prefix: tx-${HOSTNAME}-
                  bootstrap-servers:
                  - a:9092
                  - b:9092
            +      consumer:
            +         isolation-level: read_committed
            # the end of Kafka
            server:
               port: 80
            """),
        arguments(
            YAML,
            "spring.kafka.consumer.group-id: relay\n+spring.kafka.consumer.isolation-level: read_committed\n"
                + PREFIX),
        arguments(
            YAML,
            PREFIX
                + "spring:\n  kafka:\n    consumer:\n+    consumer.isolation-level: read_committed\n"),
        arguments(
            YAML,
            PREFIX
                + "spring.kafka.consumer:\n  client-id: |\n    relay\n+  isolation-level: read_committed\n\nport: 80\n"),
        arguments(
            YAML,
            "spring.config.activate.on-profile: dev\nspring.kafka.consumer.group-id: dev\n---\n"
                + PREFIX
                + "+spring.kafka.consumer.isolation-level: read_committed\n"),
        arguments(
            YAML,
            "spring.kafka.consumer.group-id: relay\n---\nspring.config.activate.on-profile: prod\n"
                + PREFIX
                + "+spring.kafka.consumer.isolation-level: read_committed\n"),
        arguments(
            PROPERTIES,
            "spring.kafka.consumer.group-id = a\\\n  b\n+spring.kafka.consumer.isolation-level = read_committed\n# the producer\n"
                + PREFIX),
        arguments(
            PROPERTIES,
            PREFIX
                + "+spring.kafka.consumer.isolation-level: read_committed\n#---\nspring.config.activate.on-profile=dev\nspring.kafka.consumer.group-id=dev\n"));
  }

  /** The lines with a plus sign are those to add. */
  @ParameterizedTest
  @MethodSource
  void addsAKeyInTheStyleOfTheFile(String file, String diff) throws Exception {
    project.listener("").write(file, diff.replaceAll("(?m)^\\+.*\n", ""));

    assertThat(project.fixed(file)).isEqualTo(diff.replaceAll("(?m)^\\+", ""));
  }

  @Test
  void addsToTheApplicationsFileAndNotToThatOfItsLibrary() throws Exception {
    String library = "spring.application.name=shared\n";
    project
        .write("settings.gradle", "include 'tools'")
        .write("build.gradle", "dependencies { implementation project(':tools') }");
    project.write("tools/build.gradle", "").write("tools/" + PROPERTIES, library);
    project.listener("").write(YAML, PREFIX);

    assertThat(project.fixed(YAML)).contains("isolation-level: read_committed");
    assertThat(project.read("tools/" + PROPERTIES)).isEqualTo(library);
  }

  @Test
  void addsToAMappingInBraces() throws Exception {
    project.listener("").write(YAML, PREFIX + "spring.kafka.consumer: {group-id: relay}");

    assertThat(project.fixed(YAML)).endsWith("{group-id: relay, isolation-level: read_committed}");
  }

  @Test
  void addsToTheFileOfTheOnlyProfileThatNeedsIt() throws Exception {
    String prod = "src/main/resources/application-prod.yml";
    project
        .listener("")
        .write(YAML, "spring.kafka.consumer.group-id: relay\n")
        .write(prod, PREFIX.strip());

    assertThat(project.fixed(prod))
        .isEqualTo(PREFIX + "spring.kafka.consumer.isolation-level: read_committed");
    assertThat(project.read(YAML)).doesNotContain("isolation");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "'true' # for now | 'false' # for now",
        "\"true\" | \"false\"",
        "yes | false",
        "!!str true | !!str false",
        "${AUTO_COMMIT:true} | ${AUTO_COMMIT:false}"
      })
  void replacesOnlyTheValue(String before, String after) throws Exception {
    String start =
        PREFIX
            + "spring.kafka.consumer:\n  isolation-level: read_committed\n  enableAutoCommit:   ";
    project.listener("").write(YAML, start + before);

    assertThat(project.fixed(YAML)).isEqualTo(start + after);
  }

  @Test
  void replacesAnAliasAndNotItsAnchor() throws Exception {
    project
        .listener("")
        .write(YAML, PREFIX + "tracing: &on true\nspring.kafka.consumer.enable-auto-commit: *on\n");

    assertThat(project.fixed(YAML)).contains("tracing: &on true", "enable-auto-commit: false");
  }

  @Test
  void aChangeOfAnAnchorIsUnsafe() throws Exception {
    project
        .listener("")
        .write(YAML, PREFIX + "spring.kafka.consumer.enable-auto-commit: &on true\ntracing: *on\n");

    assertThat(project.riskOf("auto-commit-in-transactional-loop"))
        .get()
        .asString()
        .contains("alias");
  }

  @Test
  void anAdditionToAnAnchoredMappingIsUnsafe() throws Exception {
    project
        .listener("")
        .write(YAML, PREFIX + "spring.kafka.consumer: &base\n  group-id: relay\naudit: *base\n");

    assertThat(project.riskOf("pipeline-reads-uncommitted")).get().asString().contains("alias");
  }

  @Test
  void mendsTheLastNameOfANestedKey() throws Exception {
    project
        .listener("")
        .write(
            YAML,
            PREFIX + "spring.kafka.consumer.properties:\n  isolation:\n    levl: read_committed\n");

    assertThat(project.fixed(YAML)).endsWith("  isolation:\n    level: read_committed\n");
  }
}
