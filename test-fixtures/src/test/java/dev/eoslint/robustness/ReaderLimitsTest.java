package dev.eoslint.robustness;

import static dev.eoslint.robustness.HostileProject.numbered;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.model.CoverageGap;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each reader refuses input past a limit by naming the limit, and the rest of the run goes on. */
final class ReaderLimitsTest {

  private static final String PROPERTIES =
      "src/main/resources/META-INF/microprofile-config.properties";
  private static final String CHANNEL = "mp.messaging.outgoing.out.connector=smallrye-kafka\n";
  private static final String CONNECTOR = "{\"name\": \"c%d\", \"connector.class\": \"Tail\"}";
  private static final String WORKER =
      "---\napiVersion: kafka.strimzi.io/v1\nkind: KafkaConnect\nmetadata: {name: w%d}\n";
  private static final String TABLE =
      "CREATE TABLE t (a INT) WITH ('connector' = 'kafka', 'topic' = 't');\n";
  private static final String CHECKPOINTS = "SET 'execution.checkpointing.interval' = '10s';\n";
  private static final String INSERT = "INSERT INTO t SELECT a FROM v;\n";

  @TempDir private Path folder;
  private HostileProject project;

  @BeforeEach
  void createProject() throws IOException {
    project = HostileProject.create(folder);
  }

  static List<Arguments> pastALimit() {
    return List.of(
        arguments("settings.gradle", "longer than 1000", "include '" + "a:".repeat(20_000) + "a'"),
        arguments("settings.gradle", "more than 100 deep", "include '" + "a:".repeat(100) + "a'"),
        arguments("settings.gradle", "more than 10000 projects", "include 'a'\n".repeat(10_001)),
        arguments(
            "build.gradle",
            "longer than 1000",
            "sourceSets.main.java.srcDir '" + "a/".repeat(20_000) + "'"),
        arguments(
            "pom.xml",
            "longer than 1000",
            "<project><artifactId>a</artifactId><build><sourceDirectory>"
                + "a/".repeat(20_000)
                + "</sourceDirectory></build></project>"),
        arguments(PROPERTIES, "more than 100 others", CHANNEL + numbered(101, "%%p%d.a=1\n")),
        arguments(
            PROPERTIES,
            "more than 100000 properties",
            CHANNEL + numbered(100, "%%p%d.a=1\n") + numbered(1_000, "a%d=1\n")),
        arguments(
            PROPERTIES,
            "more than 2000",
            numbered(2_001, "mp.messaging.outgoing.c%d.connector=smallrye-kafka\n")),
        arguments(
            "a.json", "more than 2000 connectors", "[" + numbered(2_001, CONNECTOR + ",") + "{}]"),
        arguments(
            "a.sh", "more than 2000 connectors", numbered(2_001, "post '" + CONNECTOR + "'\n")),
        arguments("a.yaml", "more than 100 workers", numbered(101, WORKER)),
        arguments("a.json", "more than 5000 entries", sink(5_001)),
        arguments("a.json", "more than 100 deep", nested(101)),
        arguments("a.yaml", "more than 100 deep", nested(101)),
        arguments("a.sh", "more than 100 deep", "post '" + nested(101) + "'"),
        arguments(
            "templates/a.yaml",
            "more than 100 deep",
            "connector.class: {{ .Values.type }}\na: " + "[".repeat(101) + "1" + "]".repeat(101)),
        arguments(
            "a.json",
            "more than 200000 keys",
            "{\"connector.class\": \"Tail\", \"a\": [" + "1,".repeat(200_000) + "1]}"),
        arguments("a.sql", "more than 5000 statements", TABLE + views(5_000)),
        arguments("a.sql", "more than 50000 tokens", TABLE + "SELECT " + "a,".repeat(25_000)),
        arguments("a.sql", "more than 100000 tables", TABLE + views(1_000) + INSERT.repeat(100)),
        arguments(
            "a.sql",
            "more than 100000 tables",
            TABLE + numbered(500, "CREATE TABLE t WITH ('o%d' = '1') LIKE t;\n")),
        arguments("a.sql", "1 MiB", TABLE + " ".repeat(1 << 20)));
  }

  @ParameterizedTest(name = "{0}: {1}")
  @MethodSource("pastALimit")
  void inputPastALimitIsAGapThatNamesIt(String file, String limit, String content)
      throws IOException {
    project.write(file, content);

    assertThat(refusals(project.assertProblemBesideIsFound()))
        .singleElement()
        .satisfies(gap -> {
          assertThat(gap.site().file()).isEqualTo(file);
          assertThat(gap.reason()).contains(limit).doesNotContain("valid", "could not be read as");
        });
  }

  static List<Arguments> atALimit() {
    return List.of(
        arguments("settings.gradle", "include '" + "a:".repeat(99) + "a'"),
        arguments("settings.gradle", "include 'a'\n".repeat(10_000)),
        arguments(PROPERTIES, CHANNEL + numbered(100, "%%p%d.a=1\n")),
        arguments("a.json", "[" + numbered(2_000, CONNECTOR + ",") + "{}]"),
        arguments("a.yaml", numbered(100, WORKER)),
        arguments("a.json", sink(5_000)),
        arguments("a.json", nested(99)),
        arguments("a.sql", TABLE + views(4_998) + INSERT),
        arguments("dump.sql", "INSERT INTO words VALUES ('kafka');\n".repeat(40_000)));
  }

  @ParameterizedTest(name = "{index}: {0}")
  @MethodSource("atALimit")
  void inputAtALimitIsNoGap(String file, String content) throws IOException {
    project.write(file, content);

    assertThat(refusals(project.assertProblemBesideIsFound())).isEmpty();
  }

  @Test
  void scriptThatIsCutShortProvesNoVerdict() throws IOException {
    project.write("a.sql", CHECKPOINTS + TABLE + views(1_000) + INSERT.repeat(100));

    assertThat(project.run().guarantees().map().pipelines())
        .filteredOn(pipeline -> pipeline.site().file().equals("a.sql"))
        .extracting(pipeline -> pipeline.verdict().guarantee().label())
        .containsExactly("unknown");
  }

  static List<Arguments> vocabularies() {
    return List.of(
        arguments(
            "a%d/a.sql",
            CHECKPOINTS + TABLE,
            "CREATE TABLE t |CREATE VIEW v AS |INSERT INTO |SELECT a FROM |t |v |WITH (|'connector' = 'kafka'|'sink.semantic' = 'exactly-once'|LIKE |/*+ OPTIONS(|*/|SET |(|)|,|.|'|`|;|;"),
        arguments(
            "a%d/a.properties",
            "connector.class=io.debezium.connector.postgresql.PostgresConnector\n",
            "\nconnector.class=JdbcSink|\nconnector.class=MongoSink|\ntopics=|\ninsert.mode=|\ntransaction.boundary=|\nmongo.errors.tolerance=|\nslot.drop.on.stop=|\n[1].|upsert|connector|all|true|,|${|}|\\"),
        arguments(
            "a%d/a.sh",
            "post '{\"connector.class\": \"Tail\"",
            ", \"topics\": \"a,b\"|, \"errors.tolerance\": \"all\"|, \"a\": |{\"connector.class\": \"Tail\"|}|}|[|]|\"|'$A'|\\$|\n|#"),
        arguments(
            "src/main/resources/application-p%d.properties",
            CHANNEL,
            "\n|\n|%|%prod.|%p1,p2.|%,.|quarkus.profile=|p1|,|mp.messaging.incoming.|in.|\"|connector=smallrye-kafka|failure-strategy=delayed-retry-topic|topics=|${|}"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("vocabularies")
  void randomTextBringsNoFaultToLight(String path, String start, String vocabulary)
      throws IOException {
    String[] pieces = vocabulary.split("\\|", -1);
    Random random = new Random(26);
    for (int index = 0; index < 90; index++) {
      project.write(
          path.replace("%d", Integer.toString(index)),
          start
              + random
                  .ints(1 + random.nextInt(25), 0, pieces.length)
                  .mapToObj(piece -> pieces[piece])
                  .collect(Collectors.joining()));
    }

    project.assertProblemBesideIsFound();
  }

  private static List<CoverageGap> refusals(LintResult result) {
    return result.coverage().gaps().stream()
        .filter(gap -> gap.kind() == CoverageGap.Kind.UNREADABLE_FILE)
        .toList();
  }

  private static String sink(int topics) {
    return IntStream.range(0, topics)
        .mapToObj(number -> "t" + number)
        .collect(
            Collectors.joining(",", "{\"connector.class\": \"TailSink\", \"topics\": \"", "\"}"));
  }

  private static String nested(int depth) {
    return "{\"connector.class\": \"Tail\", \"a\": "
        + "[".repeat(depth)
        + "1"
        + "]".repeat(depth)
        + "}";
  }

  /** Returns a chain of views, each of which replaces the one that it reads. */
  private static String views(int count) {
    return "CREATE VIEW v AS SELECT a FROM t;\n"
        + "CREATE VIEW v AS SELECT a FROM v;\n".repeat(count - 1);
  }
}
