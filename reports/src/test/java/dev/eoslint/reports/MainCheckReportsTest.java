package dev.eoslint.reports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.databind.JsonNode;
import dev.eoslint.analyzer.lint.KnownFindings;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.account.CheckedItem;
import dev.eoslint.analyzer.lint.account.CheckedItem.Outcome;
import dev.eoslint.analyzer.lint.account.MainCheck;
import dev.eoslint.analyzer.lint.account.MainCheckAccount;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.PassGrounds;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.FixDetails;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class MainCheckReportsTest {
  private static final String COUNTS =
      "Main checks: auto-commit 1 not checked; isolation-level 1 not checked; transactional-id 1 passed; effects 1 not applicable.";
  private static final List<CheckedItem> ITEMS =
      List.of(
          new CheckedItem(
              MainCheck.EFFECTS,
              line(1),
              Outcome.NOT_APPLICABLE,
              "The bean is off.",
              "",
              true,
              List.of()),
          new CheckedItem(
              MainCheck.TRANSACTIONAL_ID,
              line(2),
              Outcome.PASSED,
              "A host name is appended.",
              "",
              false,
              List.of(),
              Optional.of(PassGrounds.OfId.UNIQUE_PART),
              FixDetails.NONE,
              false),
          unchecked(MainCheck.AUTO_COMMIT, 3),
          unchecked(MainCheck.ISOLATION_LEVEL, 3));

  @TempDir private Path root;

  @Test
  void consoleNamesItemsBeforeOtherGaps() throws IOException {
    assertThat(console(result(ITEMS, 3, 4)).lines().toList())
        .startsWith(
            "A.java:3:1: not checked: Unknown. Fix: Name the file. [auto-commit, isolation-level]",
            "A.java:1:1: not applicable: The bean is off. [effects]",
            "A.java:4:1: gap: Unseen. Fix: Describe it. [unseen-code]",
            COUNTS);
  }

  @Test
  void longListIsCutAndNoAllClear() throws IOException {
    List<CheckedItem> many =
        IntStream.rangeClosed(1, 52).mapToObj(line -> unchecked(MainCheck.EFFECTS, line)).toList();
    assertThat(console(result(many)))
        .contains(
            "A.java:50:1",
            "Not shown: 2 more",
            "effects 52 not checked",
            "No findings in what could be checked.")
        .doesNotContain("A.java:51:1");
  }

  @Test
  void onlyAFinishedSurveySaysThatThereAreNoTransactions() throws IOException {
    assertThat(console(result(List.of()))).contains("no Kafka transactions");
    assertThat(console(new ResultBuilder(root).build())).doesNotContain("Main checks");
  }

  @Test
  void mavenAndMarkdownSayTheSame() throws IOException {
    LintResult result = result(ITEMS, 3);
    MavenConsoleLines maven = new MavenConsoleLines(result);
    assertThat(maven.mainCheckCounts()).contains(COUNTS);
    assertThat(maven.mainCheckItems())
        .hasSize(2)
        .first()
        .asString()
        .endsWith(
            "A.java:[3,1] not checked (auto-commit, isolation-level): Unknown. Fix: Name the file.");
    assertThat(maven.advisoryGaps()).isEmpty();
    assertThat(text(new MarkdownReport(Commands.COMMAND_LINE), result))
        .containsSubsequence(COUNTS, "Name the file.", "The bean is off.")
        .doesNotContain("Unseen");
  }

  @Test
  void jsonHasTheRows() throws IOException {
    assertThat(text(new JsonReport("1"), result(ITEMS)))
        .containsSubsequence(
            "\"mainChecks\"",
            "\"check\": \"effects\"",
            "\"outcome\": \"not-applicable\"",
            "\"path\": \"A.java\"",
            "\"setAside\": true",
            "\"grounds\": \"unique-part\"",
            "\"assumes\": \"Instances have different host names",
            "\"step\": \"Name the file.\"")
        .containsOnlyOnce("setAside")
        .containsOnlyOnce("grounds")
        .doesNotContain("\"step\": \"\"");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void whyGivesTheRowsOfItsLine(boolean json) throws IOException {
    assertThat(
            text(
                new WhyReport("A.java", OptionalInt.of(2), json, "1", Commands.COMMAND_LINE),
                result(ITEMS)))
        .contains(
            "transactional-id",
            "passed",
            "A host name is appended.",
            "unique-part",
            PassGrounds.OfId.UNIQUE_PART.assumption())
        .doesNotContain("The bean is off.");
  }

  @Test
  void itemCannotPassWithoutGrounds() {
    assertThatIllegalArgumentException()
        .isThrownBy(() ->
            new CheckedItem(
                MainCheck.EFFECTS,
                line(1),
                Outcome.PASSED,
                "Nothing objects.",
                "",
                false,
                List.of()));
  }

  @Test
  void failedItemGoesWithItsFindings() throws IOException {
    Finding first = ResultBuilder.finding("external-effect-in-transaction", line(7));
    Finding second = ResultBuilder.finding("external-effect-in-transaction", line(8));
    LintResult result =
        result(
            List.of(
                new CheckedItem(
                    MainCheck.EFFECTS,
                    line(1),
                    Outcome.FAILED,
                    "No key.",
                    "",
                    false,
                    List.of(first, second))));

    assertThat(console(result.restrictedTo(line(7)::equals))).contains("effects 1 failed");
    assertThat(console(result.restrictedTo(line(1)::equals))).doesNotContain("failed");
    assertThat(
            console(
                result.withKnown(
                    new KnownFindings(List.of(first), List.of(), List.of(), List.of(), Map.of()),
                    List.of())))
        .contains("effects 1 failed");
    assertThat(
            console(
                result.withKnown(
                    new KnownFindings(
                        List.of(first), List.of(second), List.of(), List.of(), Map.of()),
                    List.of())))
        .contains("effects 1 accepted");
  }

  @Test
  void itemsOfOneCauseShareAMessageExceptInTheOneLineLayout() throws IOException {
    FixDetails fixDetails =
        new FixDetails(
            Optional.of(FixDetails.Snippet.java("accept();")),
            Optional.of(new FixDetails.Cause(line(9), "'Platform' was not read.")));
    LintResult result =
        result(
            IntStream.rangeClosed(1, 6)
                .mapToObj(number ->
                    new CheckedItem(
                        MainCheck.EFFECTS,
                        line(number),
                        Outcome.NOT_CHECKED,
                        "Unknown.",
                        "Add its jar.",
                        false,
                        List.of(),
                        Optional.empty(),
                        fixDetails,
                        false))
                .toList());
    JsonNode json = Written.parsed(text(new JsonReport("1"), result));

    assertThat(new MavenConsoleLines(result).mainCheckItems())
        .singleElement()
        .asString()
        .contains("A.java:[9,1]")
        .endsWith(
            "'Platform' was not read. This affects line 1, line 2, line 3, line 4 and 2 more. Fix: Add its jar.\n    accept();");
    assertThat(text(new MarkdownReport(Commands.COMMAND_LINE), result))
        .containsOnlyOnce("accept();");
    assertThat(console(result).lines()).filteredOn(line -> line.contains("Unknown.")).hasSize(6);
    assertThat(json.at("/mainChecks/5/cause/location/startLine").asInt()).isEqualTo(9);
    assertThat(Written.schemaErrors("eoslint-report-1.schema.json", json)).isEmpty();
  }

  @Test
  void mavenWarnsOfOneGapAmongThoseThatItemsStandFor() {
    ResultBuilder builder = new ResultBuilder(root);
    for (int number = 1; number <= 3; number++) {
      builder.gap(
          new CoverageGap(line(number), CoverageGap.Kind.UNRESOLVED_FACTORY, "Unseen.", "Add it."));
    }
    LintResult result =
        builder
            .build()
            .withMainChecks(
                new MainCheckAccount(
                    true,
                    List.of(unchecked(MainCheck.EFFECTS, 1), unchecked(MainCheck.EFFECTS, 2))));

    assertThat(new MavenConsoleLines(result).gapsToWarnOf())
        .map(CoverageGap::site)
        .containsExactly(line(1), line(3));
    assertThat(new MavenConsoleLines(result).mainCheckItems())
        .singleElement()
        .asString()
        .contains("A.java:[2,1] not checked (effects)");
    assertThat(new MavenConsoleLines(result).advisoryGaps()).isEmpty();
  }

  private static Site line(int line) {
    return new Site("A.java", line, 1, line, 5);
  }

  private static CheckedItem unchecked(MainCheck check, int line) {
    return new CheckedItem(
        check, line(line), Outcome.NOT_CHECKED, "Unknown.", "Name the file.", false, List.of());
  }

  private LintResult result(List<CheckedItem> items, int... linesOfGaps) {
    ResultBuilder builder = new ResultBuilder(root);
    for (int line : linesOfGaps) {
      builder.gap(
          new CoverageGap(line(line), CoverageGap.Kind.UNSEEN_CODE, "Unseen.", "Describe it."));
    }
    return builder.build().withMainChecks(new MainCheckAccount(true, items));
  }

  private String console(LintResult result) throws IOException {
    ByteArrayOutputStream rest = new ByteArrayOutputStream();
    assertThat(text(new ConsoleReport(ConsoleStyle.PLAIN, root, rest, Optional.empty()), result))
        .isEmpty();
    return rest.toString(StandardCharsets.UTF_8);
  }

  private static String text(Report report, LintResult result) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    report.write(result, out);
    return out.toString(StandardCharsets.UTF_8);
  }
}
