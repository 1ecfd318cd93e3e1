package dev.eoslint.fix;

import static dev.eoslint.fix.FixProject.COMPLETE;
import static dev.eoslint.fix.FixProject.RELAY;
import static dev.eoslint.fix.FixProject.WITHOUT_ISOLATION;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How fixes are written in Java. */
final class JavaFixTest {

  @TempDir private Path root;
  private FixProject project;

  @BeforeEach
  void createProject() {
    project = new FixProject(root);
  }

  @Test
  void addsASettingBelowTheLastOneAndItsComment() throws Exception {
    project.relay(WITHOUT_ISOLATION.replace("\"relay\");", "\"relay\"); // one per region"));
    String before = project.read(RELAY);

    assertThat(project.fixed(RELAY))
        .isEqualTo(
            before.replace(
                "region\n", "region\n    in.put(\"isolation.level\", \"read_committed\");\n"));
  }

  @Test
  void importsKafkasConstantWhereTheNeighborUsesOne() throws Exception {
    project.relay(WITHOUT_ISOLATION.replace("\"group.id\"", "CommonClientConfigs.GROUP_ID_CONFIG"));

    assertThat(project.fixed(RELAY))
        .contains("in.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, \"read_committed\");")
        .contains(
            "CommonClientConfigs;\nimport org.apache.kafka.clients.consumer.ConsumerConfig;\nimport org.apache.kafka.clients.consumer.KafkaConsumer;");
  }

  @Test
  void spellsTheKeyOutWhereTheProjectHasItsOwnConsumerConfig() throws Exception {
    project
        .relay(WITHOUT_ISOLATION.replace("\"group.id\"", "CommonClientConfigs.GROUP_ID_CONFIG"))
        .write("src/main/java/ConsumerConfig.java", "class ConsumerConfig {}");

    assertThat(project.fixed(RELAY))
        .contains("in.put(\"isolation.level\", ")
        .doesNotContain("ConsumerConfig");
  }

  @Test
  void leavesAConstantThatIsTooNarrowForTheValue() throws Exception {
    project
        .relay(COMPLETE, "private static final short ATTEMPTS = 0;")
        .replace(RELAY, "var producer =", "out.put(\"retries\", ATTEMPTS); var producer =");

    assertThat(project.fixed(RELAY))
        .contains("ATTEMPTS = 0;", "out.put(\"retries\", \"2147483647\");");
  }

  @Test
  void addsNothingInsideOfABranch() throws Exception {
    project.relay(
        WITHOUT_ISOLATION
            + """
            if (args.length > 0) {
              in.put("client.id", "a");
            } else {
              in.put("client.id", "b");
            }
            """);

    assertThat(project.fixed(RELAY))
        .contains("\"relay\");\n    in.put(\"isolation.level\", \"read_committed\");\n    if");
  }

  @Test
  void hasNoFixForAFullMapOf() throws Exception {
    String filler =
        IntStream.range(0, 7).mapToObj(", \"x%s\", 1"::formatted).collect(Collectors.joining());
    project.relay(
        "Map<String, Object> in = Map.of(\"bootstrap.servers\", \"kafka:9092\", \"group.id\", \"relay\", \"enable.auto.commit\", false"
            + filler
            + ");");

    assertThat(project.fixOf("pipeline-reads-uncommitted")).isEmpty();
  }

  @Test
  void changesAConstantThatHasNoOtherUse() throws Exception {
    project
        .relay(COMPLETE.replace("\"false\"", "Settings.AUTO_COMMIT"))
        .write(
            "src/main/java/Settings.java",
            "class Settings { static final boolean AUTO_COMMIT = true; }");

    assertThat(project.fixed("src/main/java/Settings.java")).contains("AUTO_COMMIT = false;");
  }

  @Test
  void leavesAConstantThatServesOtherPurposes() throws Exception {
    project.relay(
        COMPLETE.replace("\"false\"", "ON") + "System.setProperty(\"tracing\", ON);",
        "static final String ON = \"true\";");

    assertThat(project.fixed(RELAY))
        .contains("in.put(\"enable.auto.commit\", \"false\");", "ON = \"true\";");
  }

  @Test
  void mendsAMisspelledKeyInsteadOfAddingItAgain() throws Exception {
    String correct = project.relay(COMPLETE).read(RELAY);
    project.replace(RELAY, "isolation.level", "isolation.levl");

    assertThat(project.fixed(RELAY)).isEqualTo(correct);
  }

  @ParameterizedTest
  @ValueSource(strings = {"read_commited", "READ_COMMITTED", "read-committed", "readCommitted"})
  void mendsAMisspelledValue(String value) throws Exception {
    String correct = project.relay(COMPLETE).read(RELAY);
    project.replace(RELAY, "read_committed", value);

    assertThat(project.fixed(RELAY)).isEqualTo(correct);
  }

  @Test
  void doesNotGuessBetweenOppositeValues() throws Exception {
    project.relay(COMPLETE.replace("read_committed", "read_ucommitted"));

    assertThat(project.fixOf("invalid-guarantee-value")).isEmpty();
  }

  @Test
  void removesTheVariableAndTheImportThatHeldCachedMetadata() throws Exception {
    String correct = project.relay(COMPLETE).read(RELAY);
    project
        .replace(RELAY, "consumer.groupMetadata()", "group")
        .replace(
            RELAY,
            "    while",
            "    ConsumerGroupMetadata group = consumer.groupMetadata();\n    while")
        .replace(
            RELAY,
            "import java.util.*;\n",
            "import java.util.*;\nimport org.apache.kafka.clients.consumer.ConsumerGroupMetadata;\n");

    assertThat(project.fixed(RELAY)).isEqualTo(correct);
  }

  @Test
  void addsOneToAnOffset() throws Exception {
    project
        .relay(COMPLETE)
        .replace(
            RELAY,
            "import java.util.*;",
            "import java.util.*;\nimport org.apache.kafka.clients.consumer.OffsetAndMetadata;")
        .replace(
            RELAY,
            "      for (",
            "      var next = new HashMap<Object, OffsetAndMetadata>();\n      for (")
        .replace(
            RELAY,
            "record.value()));",
            "record.value()));\nnext.put(record.partition(), new OffsetAndMetadata(record.offset()));")
        .replace(RELAY, "records.nextOffsets()", "next");

    assertThat(project.fixed(RELAY)).contains("new OffsetAndMetadata(record.offset() + 1)");
  }

  @Test
  void leavesAConstantThatOthersAreDerivedFrom() throws Exception {
    project.relay(
        COMPLETE.replace("\"false\"", "AUTO"),
        "static final String ON = \"true\";\nstatic final String AUTO = ON;");

    assertThat(project.fixed(RELAY))
        .contains("in.put(\"enable.auto.commit\", \"false\");", "ON = \"true\";");
  }

  @Test
  void putsNoWordWhereANumberIsParsed() throws Exception {
    project
        .relay(COMPLETE)
        .replace(
            RELAY,
            "    var producer",
            "    out.put(\"acks\", String.valueOf(Integer.parseInt(\"1\")));\n    var producer");

    assertThat(project.fixed(RELAY)).contains("out.put(\"acks\", \"all\");");
  }

  @Test
  void countsColumnsPastTabsEscapesAndEmoji() throws Exception {
    String before =
        project
            .relay(
                COMPLETE.replace(
                    "in.put(\"enable.auto.commit\", \"false\")",
                    "\t/* \uD83D\uDE00 \\u0041 */\tin.put(\"enable.auto.commit\", \"true\")"))
            .read(RELAY);

    assertThat(project.fixed(RELAY)).isEqualTo(before.replace("\"true\"", "\"false\""));
  }

  @Test
  void leavesAConstantThatIsNamedAfterItsValue() throws Exception {
    project.relay(
        COMPLETE.replace("\"read_committed\"", "UNCOMMITTED"),
        "static final String UNCOMMITTED = \"read_uncommitted\";");

    assertThat(project.fixed(RELAY))
        .contains(
            "in.put(\"isolation.level\", \"read_committed\");",
            "UNCOMMITTED = \"read_uncommitted\";");
  }
}
