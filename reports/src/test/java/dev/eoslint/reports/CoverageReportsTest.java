package dev.eoslint.reports;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.eoslint.analyzer.lint.Guarantees;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.model.ClassPathAdvice;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.CoverageGap.Kind;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.guarantee.Guarantee;
import dev.eoslint.analyzer.model.guarantee.GuaranteeMap;
import dev.eoslint.analyzer.model.guarantee.PipelineVerdict;
import dev.eoslint.analyzer.model.guarantee.Promise;
import dev.eoslint.analyzer.model.guarantee.Verdict;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CoverageReportsTest {

  private static final String FILE = "##[error]\u009B/A.kt";

  @TempDir private Path root;

  @Test
  void jsonGapFollowsTheSchemaAndKeepsItsEscapedPath() {
    JsonNode json =
        Written.json(new JsonReport("0.1.0"), new ResultBuilder(root).gap(FILE).build());

    assertThat(Written.schemaErrors("eoslint-report-1.schema.json", json)).isEmpty();
    assertThat(json.at("/coverage/gaps/0/location/path").asText()).isEqualTo(FILE);
  }

  @Test
  void consoleShowsThreeGapsOfDifferentCausesAndCountsTheRest() throws IOException {
    ByteArrayOutputStream err = new ByteArrayOutputStream();

    new ConsoleReport(ConsoleStyle.PLAIN, root, err, Optional.empty())
        .write(manyGaps(), OutputStream.nullOutputStream());

    assertThat(err.toString(UTF_8))
        .startsWith(
            """
            A.java:1:1: gap: Call 0 is unknown. Fix: Declare it. [unseen-code]
            B.java:1:1: gap: Open. Fix: Remedy 0. [undecided]
            B.java:1:1: gap: Open. Fix: Remedy 1. [undecided]
            Also not checked: unseen code (4), undecided (3). To list all, run with --show-gaps.
            """);
    assertThat(new MavenConsoleLines(manyGaps()).advisoryGaps())
        .hasSize(4)
        .last()
        .asString()
        .startsWith("Also not checked: unseen code (4), undecided (3). ");
  }

  @Test
  void gapsThatHideALanguageAPromiseOrAVerdictComeBeforeDetails() {
    CoverageGap kotlin = gap("Z.kt", Kind.UNSUPPORTED_LANGUAGE);
    CoverageGap promised = gap("Y.java", Kind.UNSEEN_CODE, "promised");
    CoverageGap withholding = gap("X.java", Kind.UNDECIDED, "open");
    Grounds.Gap duplicate =
        new Grounds.Gap(Grounds.Doubt.DUPLICATE, Site.startOf("A.java"), "", "");
    Grounds.Gap loss = new Grounds.Gap(Grounds.Doubt.LOSS, withholding.site(), "", "");
    List<PipelineVerdict> pipelines =
        List.of(
            pipeline("open", Guarantee.UNKNOWN, List.of(duplicate, loss), List.of()),
            pipeline(
                "promised",
                Guarantee.AT_LEAST_ONCE,
                List.of(),
                List.of(new Promise(Guarantee.EXACTLY_ONCE, promised.site()))));
    LintResult result =
        new ResultBuilder(root)
            .gap(gap("A.java", Kind.UNSEEN_CODE, "open"))
            .gap(gap("B.java", Kind.DEAD_CODE))
            .gap(gap("C.xml", Kind.UNSUPPORTED_VERSION))
            .gap(withholding)
            .gap(promised)
            .gap(kotlin)
            .build()
            .withGuarantees(Guarantees.of(new GuaranteeMap(pipelines, List.of())));

    assertThat(MainGaps.of(result)).containsExactly(kotlin, promised, withholding);
  }

  @Test
  void gapsOfATransactionComeBeforeAWholeFileAndItsUnseenCodeFirst() {
    CoverageGap file = gap("A.yml", Kind.UNREADABLE_FILE);
    CoverageGap undecided = gap("X.java", Kind.UNDECIDED, "transactional");
    CoverageGap unseen = gap("Y.java", Kind.UNSEEN_CODE, "plain", "transactional");
    List<PipelineVerdict> pipelines =
        List.of(
            pipeline("plain", Guarantee.UNKNOWN, List.of(), List.of()),
            pipeline("transactional", Guarantee.NONE, List.of(), List.of(), true));

    assertThat(mainGaps(pipelines, file, gap("B.java", Kind.UNDECIDED, "plain"), undecided, unseen))
        .containsExactly(unseen, undecided, file);
  }

  @Test
  void unseenCallsAndConditionsOfPlainListenersComeLastHoweverManyShareThem() {
    CoverageGap condition = gap("A.java", Kind.UNDECIDED, "one", "two");
    CoverageGap call = gap("B.java", Kind.UNSEEN_CODE, "one", "two");
    CoverageGap limit = gap("X.java", Kind.ANALYSIS_LIMIT, "one");
    CoverageGap setting = gap("Y.yml", Kind.UNKNOWN_SETTING, "one");
    List<Grounds.Gap> open =
        Grounds.open(
                Grounds.GapKind.UNKNOWN_CONDITION, Grounds.Doubt.LOSS, condition.site(), "", "")
            .gaps();
    List<PipelineVerdict> pipelines =
        List.of(
            pipeline("one", Guarantee.UNKNOWN, open, List.of()),
            pipeline("two", Guarantee.UNKNOWN, open, List.of()));

    assertThat(mainGaps(pipelines, condition, call, limit, setting))
        .containsExactly(setting, limit, call);
  }

  private List<CoverageGap> mainGaps(List<PipelineVerdict> pipelines, CoverageGap... gaps) {
    ResultBuilder result = new ResultBuilder(root);
    List.of(gaps).forEach(result::gap);
    return MainGaps.of(
        result.build().withGuarantees(Guarantees.of(new GuaranteeMap(pipelines, List.of()))));
  }

  private static CoverageGap gap(String file, Kind kind, String... pipelines) {
    return new CoverageGap(
        Site.startOf(file),
        kind,
        "Open.",
        "Review it.",
        List.of(pipelines),
        false,
        ClassPathAdvice.NONE,
        false);
  }

  private static PipelineVerdict pipeline(
      String id, Guarantee guarantee, List<Grounds.Gap> gaps, List<Promise> promises) {
    return pipeline(id, guarantee, gaps, promises, false);
  }

  private static PipelineVerdict pipeline(
      String id,
      Guarantee guarantee,
      List<Grounds.Gap> gaps,
      List<Promise> promises,
      boolean transactional) {
    return new PipelineVerdict(
        id,
        id,
        Flow.Kind.LOOP,
        "",
        "",
        Site.startOf("Shop.java"),
        List.of(),
        List.of(),
        List.of(),
        new Verdict(guarantee, new Grounds(List.of(), List.of(), List.of(), gaps)),
        List.of(),
        promises,
        List.of(),
        Optional.empty(),
        transactional);
  }

  @Test
  void jsonAndSarifListEachAdvisoryGap() {
    JsonNode json = Written.json(new JsonReport("0.1.0"), manyGaps());
    JsonNode sarif = Written.json(new SarifReport(SarifOptions.reproducible("0.1.0")), manyGaps());

    assertThat(Written.schemaErrors("eoslint-report-1.schema.json", json)).isEmpty();
    assertThat(json.at("/coverage/gaps"))
        .hasSize(10)
        .allMatch(gap -> gap.get("advisory").asBoolean());
    assertThat(json.at("/coverage/gaps/0/pipelines/0").asText()).isEqualTo("A.run");
    assertThat(json.at("/coverage/gapCauses/0/count").asInt()).isEqualTo(5);
    assertThat(
            sarif.at("/runs/0/invocations/0/toolExecutionNotifications").findValuesAsText("level"))
        .hasSize(10)
        .containsOnly("note");
  }

  @Test
  void advisoryGapsFailNoCiReport() throws IOException {
    assertThat(textFailingOnGaps(new GitHubReport())).isEmpty();
    assertThat(textFailingOnGaps(new JUnitReport()))
        .contains("<skipped")
        .doesNotContain("<failure");
  }

  @Test
  void markdownCountsGapsAndGivesEachRemedyOnce() throws IOException {
    assertThat(text(new MarkdownReport(Commands.COMMAND_LINE)))
        .contains("### Not checked (10)", "2 more")
        .containsOnlyOnce("Declare it.");
  }

  private String textFailingOnGaps(Report report) {
    return Written.text(report, manyGaps().withGate(gate -> gate.withFailOnGaps(true)));
  }

  private String text(Report report) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    report.write(manyGaps(), out);
    return out.toString(UTF_8);
  }

  private LintResult manyGaps() {
    ResultBuilder result = new ResultBuilder(root);
    for (int index = 0; index < 5; index++) {
      Site site = new Site("A.java", index + 1, 1, index + 1, 2);
      String reason = "Call " + index / 4 + " is unknown.";
      result =
          result
              .gap(
                  new CoverageGap(
                      site,
                      Kind.UNSEEN_CODE,
                      reason,
                      "Declare it.",
                      List.of("A.run"),
                      false,
                      ClassPathAdvice.NONE,
                      false))
              .gap(
                  new CoverageGap(
                      Site.startOf("B.java"), Kind.UNDECIDED, "Open.", "Remedy " + index + "."));
    }
    return result.build();
  }

  @Test
  void sarifGapFollowsTheSchema() {
    JsonNode sarif =
        Written.json(
            new SarifReport(SarifOptions.reproducible("0.1.0")),
            new ResultBuilder(root).gap(FILE).build());

    assertThat(Written.schemaErrors("sarif-2.1.0.json", sarif)).isEmpty();
    assertThat(sarif.at("/runs/0/invocations/0/toolExecutionNotifications/0/message/text").asText())
        .isEqualTo("Not checked. Fix: Review it.");
  }
}
