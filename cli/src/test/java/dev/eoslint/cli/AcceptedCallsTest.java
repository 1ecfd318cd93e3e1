package dev.eoslint.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What comments and the baseline store of a call, in this release and in earlier ones. */
final class AcceptedCallsTest {
  private static final String BASELINE = ".eoslint-baseline.jsonl";
  private static final String CODE = "src/main/java/Ferry.java";
  private static final String CONFIG = "src/main/resources/application.properties";
  private static final String STRICT = "--fail-on-stale-baseline";
  private static final String SETTINGS =
      """
      spring.kafka.producer.transaction-id-prefix=ferry-${HOSTNAME}-
      spring.kafka.consumer.isolation-level=read_committed
      """;
  private static final String BERTH = "jdbc.update(\"call set_berth(?)\", booking);";
  private static final String CREW = "jdbc.update(\"call set_crew(?)\", booking);";
  private static final String COUNT = "jdbc.update(\"update berth set n = n + 1\");";
  private static final String LISTENER = "@KafkaListener(topics = \"bookings\")";
  private static final String FERRY =
      """
      import org.springframework.jdbc.core.JdbcTemplate;
      import org.springframework.kafka.annotation.KafkaListener;
      import org.springframework.kafka.core.KafkaTemplate;
      @org.springframework.stereotype.Component
      record Ferry(KafkaTemplate<String, String> kafka, JdbcTemplate jdbc) {
        %s
        void confirm(String booking) {
          %2$s
          %2$s
          assign(booking);
          kafka.send("confirmed", booking);
        }
        @KafkaListener(topics = "changes")
        void change(String booking) {
          assign(booking);
          %3$s
        }
        void assign(String booking) { %4$s }
      }
      """
          .formatted(LISTENER, BERTH, COUNT, CREW);

  private ScratchProject project;

  @BeforeEach
  void createProject(@TempDir Path folder) throws IOException {
    project = new ScratchProject(folder.toRealPath());
    project.write(".eoslint.yml", "failOnUnchecked: true\nminimumSeverity: warning\n");
    project.write(CONFIG, SETTINGS);
    project.write(CODE, FERRY);
  }

  @Test
  void marksOfAnEarlierReleaseAcceptWhatTheyDid() throws IOException {
    project.replace(CODE, COUNT, "");
    comment("places(u39b,7dqd,j3bq,artg)");
    assertThat(project.findings("--min-severity=info"))
        .noneMatch(line -> line.endsWith("not-checked") || line.endsWith("unused-suppression"));

    project.replace(CODE, "kafka.send", BERTH + "\nkafka.send");
    project.replace(CODE, "set_crew", "set_fuel");
    assertThat(project.findings()).hasSize(2);
  }

  @Test
  void entriesOfAnEarlierReleaseAcceptWhatTheyDidUntilAPruneAddsMarks() throws IOException {
    try (InputStream stored = getClass().getResourceAsStream("baseline-without-marks.jsonl")) {
      project.write(BASELINE, new String(stored.readAllBytes(), UTF_8));
    }
    assertThat(project.run(STRICT).exitCode()).isZero();
    project.replace(CODE, "set_crew", "set_fuel");
    assertThat(project.findings()).containsExactly(CODE + " not-checked");

    project.write(CODE, FERRY);
    project.run("baseline", "--prune");
    assertThat(project.read(BASELINE)).startsWith("{\"eoslintBaseline\": 1}").hasLineCount(5);
    project.write(CODE, FERRY.replaceAll("\\bbooking\\b", "event"));
    assertThat(project.run(STRICT).exitCode()).isZero();
  }

  @Test
  void marksStayTheSameInEveryRelease() {
    assertThat(printedMarks()).isEqualTo("places(52ae6,52ae6x2,d0340,d0340x2)");

    project.run("baseline");
    assertThat(project.root().resolve(BASELINE))
        .content()
        .contains("\"marks\": \"52ae6\"", "\"marks\": \"d0340 d0340\"", "\"targets\": \"e1a23\"");
  }

  @Test
  void oneMoreUseGetsAMarkThatTheCommentLacks() throws IOException {
    project.replace(CODE, COUNT, "");
    comment(printedMarks());
    project.replace(CODE, "kafka.send", BERTH + "\nkafka.send");

    assertThat(project.findings()).containsExactly(CODE + " not-checked");
    assertThat(printedMarks()).isEqualTo("places(52ae6x3)");
  }

  @Test
  void pruneFollowsCallsThatWereJoinedOrDivided() throws IOException {
    project.run("baseline");
    project.write(
        CODE,
        FERRY
            .replace(BERTH, "moor(booking);")
            .replace("assign(booking);", CREW)
            .replace("assign(String booking) { " + CREW, "moor(String booking) { " + BERTH));
    assertThat(project.run().err()).doesNotContain("Stale");

    project.run("baseline", "--prune");

    assertThat(project.read(BASELINE)).hasLineCount(5).contains("\"marks\": \"52ae6 52ae6\"");
    assertThat(project.run(STRICT).exitCode()).isZero();
  }

  @Test
  void changeSinceTheMergeBaseIsJudgedAlike() throws Exception {
    project.git("init", "-q", "-b", "main");
    project.commit();
    project.write(CODE, FERRY.replaceAll("\\bbooking\\b", "event").replace("n + 1", "n + 2"));
    assertThat(project.findings("--changed-since=HEAD")).isEmpty();

    project.replace(CODE, "update berth", "update account");
    assertThat(project.findings("--changed-since=HEAD"))
        .containsExactly(CODE + " external-effect-in-transaction");
  }

  @Test
  void markCoversTheStatementInAMapperFile() throws IOException {
    String mapper = "src/main/resources/Berths.xml";
    project.write(
        mapper,
        "<mapper namespace='Berths'><update id='moor'>call set_berth(#{id})</update></mapper>");
    project.write(
        "src/main/java/Berths.java",
        "@org.apache.ibatis.annotations.Mapper interface Berths { void moor(String id); }");
    project.replace(CODE, "JdbcTemplate jdbc", "JdbcTemplate jdbc, Berths berths");
    project.replace(CODE, COUNT, "berths.moor(booking);");
    project.run("baseline");
    assertThat(project.findings()).isEmpty();

    project.replace(mapper, "set_berth", "set_fuel");
    assertThat(project.findings()).containsExactly(CODE + " not-checked");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "url=https://ann:SECRET@port/refresh",
        "url=https://port/refresh?access_token=SECRET",
        "url=https://port/${port.password}/refresh\nport.password=SECRET",
        "url=https://port/${PORT_TOKEN:SECRET}/refresh",
        "url=https://port/refresh\nheader=SECRET"
      })
  void markTellsNothingOfASecret(String settings) throws IOException {
    project.write(
        CODE,
        """
        import org.springframework.beans.factory.annotation.*;
        @org.springframework.stereotype.Component
        class Ferry {
          @Value("${url}") String url;
          @Value("${header:}") String header;
          @Autowired org.springframework.web.client.RestClient http;
          @Autowired org.springframework.kafka.core.KafkaTemplate<String, String> kafka;
          @org.springframework.kafka.annotation.KafkaListener(topics = "bookings")
          void confirm(String booking) {
            http.put().uri(url).header("Authorization", header).retrieve().toBodilessEntity();
          }
        }
        """);
    project.write(CONFIG, SETTINGS + settings.replace("SECRET", "hunter2"));
    String marks = printedMarks();

    project.replace(CONFIG, "hunter2", "letmein");
    assertThat(printedMarks()).isEqualTo(marks);
    project.replace(CONFIG, "refresh", "reassign");
    assertThat(printedMarks()).isNotEqualTo(marks);
  }

  private void comment(String marks) throws IOException {
    project.replace(
        CODE,
        LISTENER,
        "// eoslint:ignore[not-checked] " + marks + ": they set values\n" + LISTENER);
  }

  private String printedMarks() {
    return Pattern.compile("places\\([a-z0-9,]+\\)")
        .matcher(project.run("--layout=terminal").out())
        .results()
        .map(MatchResult::group)
        .findFirst()
        .orElseThrow();
  }
}
