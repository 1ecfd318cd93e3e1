package dev.eoslint.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.eoslint.analyzer.fixer.InboxWriter;
import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.lint.ProjectFolders;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.Progress;
import dev.eoslint.fixtures.ShippedLinter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.commonmark.node.FencedCodeBlock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The examples of the guide do what it says. Each diff is a fix of its page's correct service. */
final class GuideExamplesTest {

  private final Linter linter = ShippedLinter.INSTANCE;

  @TempDir private Path root;

  @ParameterizedTest
  @ValueSource(strings = {"mistakes.md", "plain-clients.md", "without-transactions.md"})
  void theCorrectServiceIsCheckedAndHasNoFinding(String page) throws Exception {
    writeService(page);

    LintResult result = lint();

    assertThat(result.findings()).isEmpty();
    assertThat(result.coverage().gaps()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "0, auto-commit-with-async-processing, WARNING",
    "1, failure-skipped-then-committed, INFO",
    "2, unchecked-send, INFO",
    "3, dual-write, INFO"
  })
  void eachMistakeWithoutTransactionsFailsTheStrictGate(int number, String rule, Severity byDefault)
      throws Exception {
    writeMistake("without-transactions.md", number);

    assertThat(lint().findings())
        .extracting(Finding::rule, Finding::severity)
        .containsExactly(tuple(rule, byDefault));
    Files.writeString(root.resolve(".eoslint.yml"), "strict: true");
    assertThat(lint().findings()).extracting(Finding::severity).containsExactly(Severity.WARNING);
  }

  @ParameterizedTest
  @CsvSource({
    "0, auto-commit-in-transactional-loop, ERROR",
    "1, pipeline-reads-uncommitted, WARNING",
    "2, hardcoded-transactional-id, WARNING",
    "3, external-effect-in-transaction, WARNING",
    "4, external-effect-in-transaction, WARNING"
  })
  void eachMistakeFailsTheDefaultGate(int number, String rule, Severity severity) throws Exception {
    writeMistake("mistakes.md", number);

    assertThat(lint().findings())
        .extracting(Finding::rule, Finding::severity)
        .containsExactly(tuple(rule, severity));
  }

  @ParameterizedTest
  @CsvSource({
    "0, offsets-not-in-transaction",
    "1, offset-not-incremented",
    "2, abort-without-rewind"
  })
  void eachMistakeOfAPlainLoopFailsTheDefaultGate(int number, String rule) throws Exception {
    writeMistake("plain-clients.md", number);

    assertThat(lint().findings())
        .filteredOn(finding -> finding.severity() != Severity.INFO)
        .extracting(Finding::rule)
        .contains(rule);
  }

  @ParameterizedTest
  @MethodSource("settingsExamples")
  void eachExampleOfSettingsIsValid(String yaml) throws Exception {
    writeService("mistakes.md");
    Files.writeString(root.resolve(".eoslint.yml"), yaml);

    assertThat(lint().findings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"1, INFO", "3, ERROR"})
  void theNumberOfInstancesDecidesOnASharedId(int instances, Severity severity) throws Exception {
    writeMistake("mistakes.md", 2);
    Files.writeString(root.resolve(".eoslint.yml"), "instances: " + instances);

    assertThat(lint().findings()).extracting(Finding::severity).containsExactly(severity);
  }

  @Test
  void theFixInStagingDoesNotCoverProduction() throws Exception {
    writeService("mistakes.md");
    writeService("environments.md");

    assertThat(lint().findings())
        .singleElement()
        .satisfies(finding -> {
          assertThat(finding.site()).hasToString("chart/values.yaml:1:1");
          assertThat(finding.why()).endsWith("This applies to the environment 'prod'.");
        });
  }

  @Test
  void aDescribedClientIsStillReportedForARandomKey() throws Exception {
    writeService("mistakes.md");
    Files.writeString(root.resolve(".eoslint.yml"), String.join("", settingsExamples()));
    Files.writeString(
        root.resolve("src/main/java/Refunds.java"),
        """
        @Component
        class Refunds {
          @Autowired com.acme.pay.PaymentGateway gateway;

          @KafkaListener(topics = "exchanges")
          void exchange(OrderListener.Order order) {
            gateway.refund(order, order.id());
            gateway.charge(order, UUID.randomUUID().toString());
          }
        }
        """);

    assertThat(lint().findings())
        .extracting(Finding::why)
        .singleElement()
        .asString()
        .startsWith("The key passed to 'PaymentGateway.charge' comes from 'UUID.randomUUID()'");
  }

  @Test
  void aPromiseCatchesADuplicateCheckWithoutADatabaseTransaction() throws Exception {
    writeService("mistakes.md");
    Path listener = root.resolve("src/main/java/OrderListener.java");
    String promised =
        Files.readString(listener)
            .replace("@KafkaListener", "// eoslint:guarantee[effectively-once]\n@KafkaListener");

    Files.writeString(listener, promised);
    assertThat(lint().findings()).isEmpty();

    Path inbox = root.resolve("src/main/java/KafkaInbox.java");
    Files.writeString(
        inbox, Files.readString(inbox).replace("transaction.execute(status -> recall", "(recall"));
    assertThat(lint().findings())
        .extracting(Finding::rule, Finding::severity)
        .contains(tuple("unmet-guarantee", Severity.ERROR));
  }

  private static List<String> settingsExamples() {
    return Page.ofGuide("settings.md").codeBlocks().stream()
        .map(FencedCodeBlock::getLiteral)
        .toList();
  }

  /** Writes the service of a page, with the beans and the inbox class that the page refers to. */
  private void writeService(String page) throws Exception {
    writeFiles(page);
    if (page.equals("mistakes.md")) {
      writeContainerConfig();
      undoFix(page, 4);
      LintRequest request = new LintRequest(root, List.of(root), LintSettings.defaults());
      new InboxWriter(linter, request, file -> true).write(Progress.NONE);
      writeFiles(page);
    }
  }

  /** Writes the tutorial's two beans into the default package, which has the service. */
  private void writeContainerConfig() throws IOException {
    FencedCodeBlock beans =
        Page.ofGuide("tutorial.md").codeBlocks().stream()
            .filter(block -> block.getInfo().endsWith("/ContainerConfig.java"))
            .findFirst()
            .orElseThrow();
    Files.writeString(
        root.resolve("src/main/java/ContainerConfig.java"),
        beans.getLiteral().replaceFirst("package .*", ""));
  }

  private void writeFiles(String page) throws IOException {
    for (FencedCodeBlock block : Page.ofGuide(page).codeBlocks()) {
      if (!isDiff(block)) {
        Files.createDirectories(file(block).getParent());
        Files.writeString(file(block), block.getLiteral());
      }
    }
  }

  private void writeMistake(String page, int number) throws Exception {
    writeService(page);
    undoFix(page, number);
  }

  private void undoFix(String page, int number) throws IOException {
    FencedCodeBlock diff =
        Page.ofGuide(page).codeBlocks().stream()
            .filter(GuideExamplesTest::isDiff)
            .toList()
            .get(number);
    String correct = Files.readString(file(diff));
    assertThat(correct).containsOnlyOnce(side(diff, "+"));
    Files.writeString(file(diff), correct.replace(side(diff, "+"), side(diff, "-")));
  }

  private LintResult lint() throws Exception {
    ProjectFolders folders = ProjectFolders.of(List.of(root));
    LintSettings settings = folders.settings(linter.catalogue());
    return linter.lint(folders.request(List.of(root), settings, List.of()));
  }

  private Path file(FencedCodeBlock block) {
    return root.resolve(block.getInfo().split(" ", 2)[1]);
  }

  private static boolean isDiff(FencedCodeBlock block) {
    return block.getInfo().startsWith("diff ");
  }

  private static String side(FencedCodeBlock diff, String sign) {
    return diff.getLiteral()
        .lines()
        .filter(line -> line.startsWith(sign))
        .map(line -> line.substring(1))
        .collect(Collectors.joining("\n"));
  }
}
