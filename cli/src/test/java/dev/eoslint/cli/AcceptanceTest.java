package dev.eoslint.cli;

import static dev.eoslint.cli.ScratchProject.BASELINE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A baseline or a merge base accepts a finding as it was, and no other. */
final class AcceptanceTest {
  private static final String FILE = "src/main/java/Mill.java";
  private static final String CONFIG = "src/main/resources/application.properties";
  private static final String PREFIX =
      "spring.kafka.producer.transaction-id-prefix=mill-${HOSTNAME}-\n";
  private static final String POST =
      "rest.post().uri(\"/fees\").body(sack).retrieve().toBodilessEntity();\n";
  private static final String KEYED =
      POST.replace(".body", ".header(\"Idempotency-Key\", sack).body");
  private static final String OTHER_POST = POST.replace("fees", "charges");

  private static final String SQL =
      "jdbc.update(\"update bin set sacks = sacks + 1 where id = ?\", sack);\n";
  private static final String SEND = "kafka.send(\"flour\", sack);\n";
  private static final String UNKNOWN =
      "try { silo.store(sack); } catch (Exception e) { e.printStackTrace(); }\n";
  private static final String RULE = "external-effect-without-idempotency-key";
  private static final String REPEATED = FILE + " " + RULE;

  enum Way {
    BASELINE,
    MERGE_BASE,
    OLD_BASELINE_AND_MERGE_BASE
  }

  private ScratchProject project;

  @BeforeEach
  void createProject(@TempDir Path folder) throws IOException {
    project = new ScratchProject(folder.toRealPath());
    project.write(".eoslint.yml", "");
    project.setUpContainers();
    project.write(CONFIG, "spring.kafka.consumer.auto-offset-reset=earliest\n");
  }

  @ParameterizedTest
  @EnumSource
  void theNextCallOfAServiceMethodIsNew(Way way) throws Exception {
    accept(way, POST);
    work(POST + OTHER_POST);

    assertThat(findings(way)).containsExactly(REPEATED);
  }

  @ParameterizedTest
  @EnumSource
  void anInfoDoesNotAcceptTheWarningThatItBecomes(Way way) throws Exception {
    project.write(CONFIG, project.read(CONFIG) + PREFIX);
    accept(way, "");
    work(SEND);

    assertThat(findings(way)).containsExactly(FILE + " pipeline-reads-uncommitted");
  }

  @Test
  void aWarningOnACallAcceptsTheDoubtThatItBecomes() throws Exception {
    String registry =
        "java.util.Map.<String, Runnable>of(\"a\", () -> {}, \"b\", () -> {\n%s})\n.get(%s).run();";
    String guessed = registry.formatted(POST, "org.farm.Routes.CURRENT");
    project.write(CONFIG, project.read(CONFIG) + PREFIX);
    project.write(".eoslint.yml", "failOnUnchecked: true\n");
    accept(Way.BASELINE, registry.formatted(POST, "sack"));

    work(guessed);

    assertThat(project.findings("--no-baseline")).contains(FILE + " not-checked");
    assertThat(findings(Way.BASELINE)).isEmpty();
    project.run("baseline", "--prune");
    assertThat(findings(Way.BASELINE)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void aTransactionalListenerThatBeginsToSendIsReportedAgain(Way way) throws Exception {
    project.write(CONFIG, project.read(CONFIG) + PREFIX);
    accept(way, KEYED);
    work(KEYED + SEND);

    assertThat(findings(way)).containsExactly(FILE + " pipeline-reads-uncommitted");
  }

  @ParameterizedTest
  @EnumSource
  void aRemovedRequestLendsNothingToAStatement(Way way) throws Exception {
    accept(way, POST);
    work(SQL);

    assertThat(findings(way)).containsExactly(REPEATED);
  }

  @ParameterizedTest
  @EnumSource
  void aFixedOrSuppressedRequestLendsNothingToAnother(Way way) throws Exception {
    accept(way, POST);

    for (String settled : List.of(KEYED, "// eoslint:ignore[" + RULE + "] an estimate\n" + POST)) {
      work(settled + OTHER_POST);
      assertThat(findings(way)).containsExactly(REPEATED);
    }
  }

  @ParameterizedTest
  @EnumSource
  void aRequestThatIsRewrittenToBeSafeLendsNothingToAnother(Way way) throws Exception {
    accept(way, POST);
    work("rest.put().uri(\"/fees/{id}\", sack).retrieve().toBodilessEntity();\n" + OTHER_POST);

    assertThat(findings(way)).containsExactly(REPEATED);
  }

  @ParameterizedTest
  @EnumSource
  void anEditedRequestBesideASafeOneStaysAccepted(Way way) throws Exception {
    accept(way, KEYED + OTHER_POST);
    work(KEYED + OTHER_POST.replace("charges", "v2/charges"));

    assertThat(findings(way)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void editedAndReorderedCallsStayAccepted(Way way) throws Exception {
    accept(way, POST + SQL);
    work(
        SQL.replace("sack)", "sack.trim())")
            + POST.replace(".body", ".header(\"Accept\", \"*/*\").body"));

    assertThat(findings(way)).isEmpty();
  }

  @Test
  void anInfoDoesNotAcceptTheWarningOfASiblingRule() throws Exception {
    work(POST);
    project.replace(FILE, "grind", "alert");
    project.replace(
        FILE,
        "void on(String sack) {",
        "void on(String sack) { kafka.send(\"flour\", sack).join();");
    project.run("baseline", "--fail-on=info");
    assertThat(project.read(BASELINE)).containsPattern(RULE + ".*\"severity\": \"info\"");
    project.write(CONFIG, project.read(CONFIG) + PREFIX);

    assertThat(findings(Way.BASELINE)).contains(FILE + " external-effect-in-transaction");
  }

  @ParameterizedTest
  @EnumSource
  void settingsAndPromisesMakeNothingNew(Way way) throws Exception {
    accept(way, POST + UNKNOWN);

    for (String settings :
        List.of(
            "strict: true",
            "rules: {%s: error}".formatted(RULE),
            "guarantees: {Mill.on: at-least-once}\nrules: {unmet-guarantee: off}")) {
      project.write(".eoslint.yml", settings);
      assertThat(findings(way)).as(settings).isEmpty();
    }
  }

  @Test
  void aStrictRunWritesTheSameBaseline() throws Exception {
    accept(Way.BASELINE, POST + UNKNOWN);
    String usual = project.read(BASELINE);
    project.write(".eoslint.yml", "strict: true");
    project.run("baseline", "--fail-on=info");

    assertThat(project.read(BASELINE)).isEqualTo(usual).contains("\"strict\": \"warning\"");
  }

  @ParameterizedTest
  @EnumSource
  void aLoweredFindingIsNewOnceItsEvidenceWarns(Way way) throws Exception {
    String write = "jdbc.update(\"update bin set full = true where id = ?\", sack);";
    String handOff = "\nnew Thread(() -> { " + write + " }).start();\n";
    accept(way, write + handOff);
    work(handOff);

    assertThat(findings(way)).containsExactly(FILE + " auto-commit-with-async-processing");
  }

  @Test
  void pruningDoesNotAcceptAWorseFinding() throws Exception {
    project.write(CONFIG, project.read(CONFIG) + PREFIX);
    accept(Way.BASELINE, "");
    work(SEND);

    project.run("baseline", "--prune");
    assertThat(project.run().err()).contains("has become more severe");
    assertThat(project.run("baseline", "--fail-on=info").err()).contains("(1 added, 1 removed)");
    assertThat(findings(Way.BASELINE)).isEmpty();
  }

  @Test
  void anOldEntryOfAFixedRequestLendsNothing() throws Exception {
    accept(Way.OLD_BASELINE_AND_MERGE_BASE, POST);
    work(KEYED + SQL);

    assertThat(findings(Way.BASELINE)).containsExactly(REPEATED);
  }

  @Test
  void anOldEntryAcceptsThePlacesOfItsCauseUntilItIsRewritten() throws Exception {
    accept(Way.OLD_BASELINE_AND_MERGE_BASE, POST);
    work(POST + OTHER_POST);

    assertThat(project.run("--fail-on=info").err())
        .contains("No new findings", "also accepts the same mistake at " + FILE);
    assertThat(project.run("baseline", "--prune", "--fail-on=info").err()).contains("2 entries");
    assertThat(project.run("--fail-on=info").err())
        .contains("No new findings")
        .doesNotContain("earlier release");
    work(POST + OTHER_POST + POST);
    assertThat(findings(Way.BASELINE)).containsExactly(REPEATED);
  }

  @Test
  void oldEntriesForEachPlaceAcceptNoOther() throws Exception {
    accept(Way.OLD_BASELINE_AND_MERGE_BASE, POST + OTHER_POST);
    work(POST + OTHER_POST + POST);

    assertThat(findings(Way.BASELINE)).containsExactly(REPEATED);
  }

  @Test
  void eachCallOfAServiceMethodUsesItsOwnSuppression() throws IOException {
    String comment = "// eoslint:ignore[" + RULE + "] an estimate\n";
    work(comment + POST + OTHER_POST);
    assertThat(findings(Way.BASELINE)).containsExactly(REPEATED);

    work(comment + POST + comment + OTHER_POST);
    assertThat(findings(Way.BASELINE)).isEmpty();
  }

  @Test
  void baselineNamesUncompiledKotlinAndKeepsTheEntriesOfTheJavaThatItCalls() throws Exception {
    accept(Way.BASELINE, POST);
    project.replace(FILE, "@KafkaListener(topics = \"grain\", groupId = \"mill\")", "");
    project.write(
        "src/main/kotlin/Hopper.kt",
        """
        import org.springframework.kafka.annotation.KafkaListener

        class Hopper(val mill: Mill) {
          @KafkaListener(topics = ["grain"]) fun on(sack: String) = mill.on(sack)
        }
        """);

    assertThat(project.run("baseline", "--fail-on=info").err())
        .contains("Hopper.kt", "not checked", "0 removed", "that part were not added");
  }

  private void accept(Way way, String statements) throws IOException, InterruptedException {
    work(statements);
    if (way != Way.MERGE_BASE) {
      project.run("baseline", "--fail-on=info");
    }
    if (way == Way.OLD_BASELINE_AND_MERGE_BASE) {
      project.write(BASELINE, project.read(BASELINE).replaceAll(", \"accepts\": \\{.*?}", ""));
    }
    project.git("init", "-q");
    project.commit();
  }

  private List<String> findings(Way way) {
    return way == Way.BASELINE
        ? project.findings("--fail-on=info")
        : project.findings("--fail-on=info", "--changed-since=HEAD");
  }

  private void work(String statements) throws IOException {
    project.write(
        FILE,
        """
        import org.springframework.jdbc.core.JdbcTemplate;
        import org.springframework.kafka.annotation.KafkaListener;
        import org.springframework.kafka.core.KafkaTemplate;
        import org.springframework.stereotype.Component;
        import org.springframework.web.client.RestClient;

        @Component
        record Mill(KafkaTemplate<String, String> kafka, RestClient rest, JdbcTemplate jdbc, org.farm.Silo silo) {
          @KafkaListener(topics = "grain", groupId = "mill")
          void on(String sack) {
            grind(sack);
          }

          @KafkaListener(topics = "husks", groupId = "mill")
          void sweep(String husk) {
            kafka.send("bran", husk).join();
          }

          void grind(String sack) {
            %s
          }
        }
        """
            .formatted(statements));
  }
}
