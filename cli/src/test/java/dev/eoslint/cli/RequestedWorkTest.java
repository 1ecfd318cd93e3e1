package dev.eoslint.cli;

import static dev.eoslint.cli.ScratchProject.BASELINE;
import static dev.eoslint.cli.ScratchProject.HARDCODED;
import static dev.eoslint.cli.ScratchProject.RELAY;
import static dev.eoslint.cli.ScratchProject.relay;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.check.CheckException;
import dev.eoslint.analyzer.check.Checker;
import dev.eoslint.analyzer.check.Comparison;
import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.source.Progress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A run searches only the pipelines that can have a finding which it asks for. */
final class RequestedWorkTest {
  private static final String WARNINGS = "--min-severity=warning";
  private static final String INFOS = "--fail-on=info";
  private static final String NOT_SEARCHED = "cannot have a finding that the run asks for";
  private static final String SWALLOWED = "failure-skipped-then-committed";
  private static final String LISTENER = "stock/src/main/java/Stock.java";
  private static final String UPDATE =
      "jdbc.update(\"UPDATE stock SET sold = 1 WHERE id = ?\", id);";

  private ScratchProject project;

  @BeforeEach
  void createProject(@TempDir Path folder) throws IOException {
    project = ScratchProject.create(folder);
    listen("", "try { %s } catch (RuntimeException failure) { }".formatted(UPDATE));
  }

  /** Returns the HTML report of a check, which has the grounds of each verdict. */
  private String page(String... options) {
    return project
        .run(Stream.concat(Stream.of(options), Stream.of("--format=html")).toArray(String[]::new))
        .out();
  }

  private void listen(String comment, String body) throws IOException {
    project.write(
        LISTENER,
        """
        import java.util.concurrent.ExecutorService;
        import org.springframework.jdbc.core.JdbcTemplate;
        import org.springframework.kafka.annotation.KafkaListener;

        @org.springframework.stereotype.Component
        class Stock {
          JdbcTemplate jdbc;
          ExecutorService pool;

          %s
          @KafkaListener(topics = "sales", groupId = "stock")
          void sell(String id) {
            %s
          }
        }
        """
            .formatted(comment, body));
  }

  @ParameterizedTest
  @ValueSource(strings = {".", WARNINGS, "--select=" + HARDCODED})
  void plainListenerHasNoVerdict(String option) {
    assertThat(project.findings(INFOS)).contains(LISTENER + " " + SWALLOWED);

    assertThat(project.findings(option)).containsExactly(RELAY + " " + HARDCODED);
    assertThat(page(option)).contains(NOT_SEARCHED);
  }

  @Test
  void listenerThatHandsOffIsSearched() throws IOException {
    listen("", "pool.execute(() -> { %s });".formatted(UPDATE));

    assertThat(project.findings(WARNINGS))
        .contains(LISTENER + " auto-commit-with-async-processing");
    assertThat(page(WARNINGS)).doesNotContain(NOT_SEARCHED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"strict: true", "rules: {" + SWALLOWED + ": warning}"})
  void settingThatRaisesInfosNeedsTheSearch(String setting) throws IOException {
    project.write(".eoslint.yml", setting);

    assertThat(project.findings(WARNINGS)).contains(LISTENER + " " + SWALLOWED);
  }

  @Test
  void promiseNeedsTheSearch() throws IOException {
    listen(
        "// eoslint:guarantee[at-least-once]",
        "try { %s } catch (RuntimeException failure) { }".formatted(UPDATE));

    assertThat(project.findings(WARNINGS)).contains(LISTENER + " " + SWALLOWED);
  }

  @Test
  void mapAndRunsThatAskForMoreKeepTheVerdicts() throws IOException {
    String map = project.run("map", "--format=json").out();
    assertThat(project.run("map", "--format=json", "--select=" + HARDCODED).out()).isEqualTo(map);
    assertThat(page(WARNINGS, "--fail-on-gaps")).doesNotContain(NOT_SEARCHED);

    project.write(".eoslint.yml", "rules: {at-least-once-delivery: off, main-checks: off}");
    assertThat(page(INFOS)).doesNotContain(NOT_SEARCHED);
  }

  @Test
  void entryThatWasNotJudgedIsNeitherStaleNorPruned() throws IOException {
    project.run("baseline", "--fail-on=info");
    project.write(RELAY, "class Relay {}");

    assertThat(project.run(WARNINGS).err()).containsOnlyOnce("Stale").doesNotContain(SWALLOWED);
    project.run("baseline", "--prune", WARNINGS);
    assertThat(project.read(BASELINE)).contains(SWALLOWED).doesNotContain(HARDCODED);
  }

  @Test
  void suppressionThatWasNotJudgedIsNotUnused() throws IOException {
    project.replace(
        LISTENER,
        "failure) { }",
        "failure) { } // eoslint:ignore[%s] best effort".formatted(SWALLOWED));

    assertThat(project.run(INFOS).err()).contains("1 suppressed");
    assertThat(project.findings()).containsExactly(RELAY + " " + HARDCODED);
    assertThat(project.findings(WARNINGS)).containsExactly(RELAY + " " + HARDCODED);
  }

  /** Either listener can give the counterexample of their common finding. */
  @Test
  void listenerThatSharesTheCodeOfAFindingIsSearched() throws IOException {
    listen("", "ledger.book(id);");
    project.replace(LISTENER, "ExecutorService pool;", "Ledger ledger;");
    project.write(
        "stock/src/main/java/Ledger.java",
        """
        import org.springframework.kafka.annotation.KafkaListener;
        import org.springframework.transaction.annotation.Transactional;

        @org.springframework.stereotype.Component
        class Ledger {
          org.springframework.kafka.core.KafkaTemplate<String, String> template;
          org.springframework.web.client.RestTemplate rest;

          @KafkaListener(topics = "returns", groupId = "ledger")
          void refund(String id) {
            template.executeInTransaction(kafka -> book(id));
          }

          String book(String id) {
            return rest.postForObject("http://ledger/bookings", id, String.class);
          }
        }
        """);

    assertThat(project.run(WARNINGS).out()).contains("Ledger.java:15:");
    assertThat(page(WARNINGS)).doesNotContain(NOT_SEARCHED);
  }

  @Test
  void mergeBaseReusesTheApplicationsThatAreUnchanged() throws Exception {
    project.write("billing/src/main/java/Relay.java", relay("billing-tx"));
    project.git("init", "-qb", "main");
    project.commit();
    int all = analyzedModules(Optional.empty());
    project.replace(RELAY, "orders-tx", "sales-tx");

    assertThat(all).isEqualTo(3);
    assertThat(analyzedModules(Optional.of("HEAD"))).isEqualTo(all + 1);
  }

  private int analyzedModules(Optional<String> since) throws CheckException {
    AtomicInteger count = new AtomicInteger();
    new Checker(
            ScratchProject.linter(),
            new LintRequest(project.root(), List.of(project.root()), LintSettings.defaults()))
        .comparingVerdicts(false)
        .withProgress(
            new Progress() {
              @Override
              public void moduleAnalyzed() {
                count.incrementAndGet();
              }
            })
        .run(new Comparison(false, since));
    return count.get();
  }
}
