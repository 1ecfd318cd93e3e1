package dev.eoslint.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MapCommandTest {

  private static final String LISTENER = "src/main/java/Pricing.java";
  private static final String PROPERTIES = "src/main/resources/application.properties";
  private static final String PREFIX = "spring.kafka.producer.transaction-id-prefix=${HOSTNAME}-";
  private static final String COMMITTED = "--format=markdown=docs/map.md";
  private static final String SEND = "kafka.send(\"priced\", id).join();";

  private ScratchProject project;

  @BeforeEach
  void createAnExactlyOnceListener(@TempDir Path folder) throws IOException {
    project = new ScratchProject(folder.toRealPath());
    project.write(".eoslint.yml", "");
    project.write(
        PROPERTIES,
        """
        spring.kafka.consumer.auto-offset-reset=earliest
        spring.kafka.consumer.isolation-level=read_committed
        """
            + PREFIX);
    project.write(
        LISTENER,
        """
        import org.springframework.beans.factory.annotation.Autowired;
        import org.springframework.boot.autoconfigure.SpringBootApplication;
        import org.springframework.jdbc.core.JdbcTemplate;
        import org.springframework.kafka.annotation.KafkaListener;
        import org.springframework.kafka.core.KafkaTemplate;

        @SpringBootApplication
        class Pricing {
          @Autowired KafkaTemplate<String, String> kafka;
          @Autowired JdbcTemplate jdbc;

          @KafkaListener(topics = "orders", groupId = "pricing")
          void on(String id) {
            kafka.send("priced", id).join();
          }
        }
        """);
  }

  @Test
  void printsATable() {
    Call.Outcome outcome = project.run("map");

    assertThat(outcome.exitCode()).isZero();
    assertThat(outcome.out())
        .containsPattern("exactly-once\\* +Pricing.on +orders +priced +transaction")
        .endsWith("1 pipeline: 1 exactly-once (unless a record is dropped).\n");
    assertThat(outcome.err()).isEmpty();
  }

  @Test
  void fencedContainerLosesItsEffectsToo() throws IOException {
    project.replace(PROPERTIES, "${HOSTNAME}", "pricing");
    project.replace(
        LISTENER,
        "kafka.send(",
        "jdbc.update(\"DELETE FROM quote WHERE id = ?\", id);\nkafka.send(");
    project.write(
        "deployment.yaml",
        """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: pricing}
        spec:
          replicas: 3
          template:
            spec:
              containers: [{name: pricing, image: pricing}]
        """);

    assertThat(project.run("map").out())
        .containsPattern("at-most-once +JdbcTemplate.update")
        .contains("Loss: 3 instances share the transactional id 'pricing-'");
  }

  @Test
  void checkWritesTheSamePageButOpensItOnTheFindings() {
    String map = project.run("map", "--format=html").out();

    assertThat(project.run("check", "--format=html").out())
        .contains("Pricing.on")
        .isNotEqualTo(map)
        .isEqualTo(map.replace("\"firstView\":\"map\"", "\"firstView\":\"findings\""));
  }

  @Test
  void committedMapSurvivesMovedLinesButNoOtherVerdict() throws IOException {
    project.run("map", COMMITTED);
    String committed = project.read("docs/map.md");
    project.replace(LISTENER, "class Pricing {", "class Pricing {\n\n\n");
    assertThat(project.run("map", "--check", COMMITTED).exitCode()).isZero();

    project.replace(PROPERTIES, PREFIX, "");
    Call.Outcome stale = project.run("map", "--check", COMMITTED);

    assertThat(stale.exitCode()).isEqualTo(1);
    assertThat(stale.err())
        .containsSubsequence("is stale", "1 exactly-once", "1 at-least-once", "without --check");
    assertThat(project.read("docs/map.md")).isEqualTo(committed);
  }

  @Test
  void checksTheMapInTheRootByDefault() {
    Call.Outcome missing = project.run("map", "--check");
    project.run("map", "--format=markdown=eoslint-map.md");

    assertThat(missing.exitCode()).isEqualTo(1);
    assertThat(missing.err()).contains("does not exist", "--format markdown=eoslint-map.md");
    assertThat(project.run("map", "--check").exitCode()).isZero();
  }

  @Test
  void checksOnlyMarkdown() {
    Call.Outcome outcome = project.run("map", "--check", "--format=html=map.html");

    assertThat(outcome.exitCode()).isEqualTo(2);
    assertThat(outcome.err()).contains("--check compares one map in Markdown");
  }

  @Test
  void writesTheOtherFilesIfOneFails() throws IOException {
    Call.Outcome outcome = project.run("map", "--format=html=src", "--format=json=map.json");

    assertThat(outcome.exitCode()).isEqualTo(3);
    assertThat(outcome.err()).contains("cannot be written");
    assertThat(project.read("map.json")).contains("\"verdict\": \"exactly-once\"");
  }

  @Test
  void brokenFileMakesTheMapIncomplete() throws IOException {
    project.write(
        "src/main/java/Broken.java",
        "import org.apache.kafka.clients.producer.KafkaProducer; class {");

    Call.Outcome outcome = project.run("map");

    assertThat(outcome.exitCode()).isEqualTo(3);
    assertThat(outcome.out()).contains("Pricing.on", "Part of the project was not checked.");
    assertThat(outcome.err()).contains("Broken.java");
  }

  @Test
  void summaryListsAGuaranteeThatIsWeakenedWithoutAFinding() throws Exception {
    commit();
    project.replace(PROPERTIES, PREFIX, "");
    project.replace(LISTENER, "void on(", "void renamed(");

    assertThat(summary())
        .containsSubsequence(
            "No findings.",
            "### Weakened guarantees (1)",
            "exactly-once to at-least-once",
            "`Pricing.renamed`",
            "priced",
            "Why: ");
  }

  @Test
  void summaryListsANewEffectThatIsWeakerThanItsPipelineWas() throws Exception {
    commit();
    project.replace(LISTENER, SEND, SEND + "jdbc.update(\"UPDATE totals SET n = n + 1\");");

    assertThat(summary())
        .containsSubsequence(
            "### Weakened guarantees (1)",
            "exactly-once to at-least-once",
            "`JdbcTemplate.update`");
  }

  @Test
  void callOutOfViewShowsInTheTableAndInTheSummary() throws Exception {
    commit();
    project.replace(LISTENER, SEND, SEND + "com.vendor.Ledger.book(id);");

    assertThat(project.run("map").out())
        .containsPattern("exactly-once.*priced.*\nunknown +\\(anything else\\)")
        .containsSubsequence(
            "Not checked: unseen code", "Pricing.java:14:", "(Pricing.on)", "book", "fix: ");
    assertThat(summary()).containsSubsequence("exactly-once to unknown", "Why: ", "book");
  }

  @Test
  void checkAndMapGiveOneAccountThatFailsNoRun() throws Exception {
    project.replace(LISTENER, SEND, SEND + "com.vendor.Progress.tick();".repeat(5));
    String gaps = "Not checked: unseen code (5).";

    assertThat(project.run("check", "--fail-on-gaps").exitCode()).isZero();
    assertThat(project.run("check").err())
        .contains(
            "Also not checked: unseen code (2).",
            "1 pipeline (1 with an unknown guarantee)",
            "--show-gaps");
    assertThat(project.run("check").err().lines())
        .filteredOn(line -> line.endsWith("[unseen-code]"))
        .hasSize(3);
    assertThat(project.run("check", "--show-gaps").err().lines())
        .filteredOn(line -> line.endsWith("[unseen-code]"))
        .hasSize(5);
    assertThat(project.run("map").out())
        .contains(gaps, "1 pipeline: 1 unknown", "and 2 more", "--show-gaps");
    assertThat(project.run("map", "--show-gaps").out().lines())
        .filteredOn(line -> line.contains("(Pricing.on): "))
        .hasSize(5);
  }

  @Test
  void summaryLeavesOutAGuaranteeThatGotStronger() throws Exception {
    project.setUpContainers();
    project.replace(PROPERTIES, PREFIX, "# No transactions");
    commit();
    project.replace(PROPERTIES, "# No transactions", PREFIX);

    assertThat(summary()).endsWith("No findings.\n");
  }

  private void commit() throws IOException, InterruptedException {
    project.git("init", "-q");
    project.commit();
  }

  private String summary() {
    return project.run("--changed-since=HEAD", "--format=markdown").out();
  }
}
