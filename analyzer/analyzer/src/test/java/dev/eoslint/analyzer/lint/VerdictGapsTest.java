package dev.eoslint.analyzer.lint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.guarantee.PipelineVerdict;
import dev.eoslint.analyzer.model.guarantee.Verdict;
import java.util.List;
import org.junit.jupiter.api.Test;

final class VerdictGapsTest {
  private static final Site PLACE = Site.startOf("Relay.java");
  private static final CoverageGap UNREACHED =
      new CoverageGap(PLACE, CoverageGap.Kind.UNREACHED_CODE, "It was not reached.", "Review it.");

  @Test
  void verdictThatRepeatsAGapAddsItsPipelineWhateverItsWords() {
    Grounds masked = Grounds.repeating(UNREACHED, "Other words.").mapTexts(text -> "***");

    VerdictGaps gaps =
        new VerdictGaps(List.of(UNREACHED), List.of(pipeline("b", masked), pipeline("a", masked)));

    assertThat(gaps.all()).containsExactly(UNREACHED.withPipelines(List.of("a", "b")));
  }

  @Test
  void otherGapWithTheSamePlaceAndRemedyStaysApart() {
    Grounds open = Grounds.open(Grounds.Doubt.LOSS, PLACE, "It may lose.", UNREACHED.remedy());

    assertThat(new VerdictGaps(List.of(UNREACHED), List.of(pipeline("a", open))).all())
        .extracting(CoverageGap::reason, CoverageGap::pipelines)
        .containsExactlyInAnyOrder(
            tuple("It was not reached.", List.of()), tuple("It may lose.", List.of("a")));
  }

  @Test
  void searchThatTheUserLeftOutIsNoGap() {
    Grounds skipped =
        Grounds.open(
            Grounds.GapKind.NOT_SEARCHED, Grounds.Doubt.LOSS, PLACE, "Not searched.", "Search.");

    assertThat(new VerdictGaps(List.of(), List.of(pipeline("a", skipped))).all()).isEmpty();
  }

  @Test
  void entryStandsOnlyForTheGapsThatLedToIt() {
    Grounds lost = Grounds.open(Grounds.Doubt.LOSS, PLACE, "It may lose.", "Review it.");
    Grounds repeated = Grounds.open(Grounds.Doubt.DUPLICATE, PLACE, "It may repeat.", "Review it.");
    VerdictGaps gaps = new VerdictGaps(List.of(), List.of(pipeline("a", lost.and(repeated))));

    assertThat(gaps.all())
        .filteredOn(entry -> gaps.standsFor(entry, gap -> gap.doubt() == Grounds.Doubt.LOSS))
        .extracting(CoverageGap::reason)
        .containsExactly("It may lose.");
  }

  private static PipelineVerdict pipeline(String id, Grounds grounds) {
    return new PipelineVerdict(
        id,
        "Relay.run",
        Flow.Kind.LOOP,
        "kafka-clients",
        "",
        PLACE,
        List.of(),
        List.of(),
        List.of(),
        Verdict.of(grounds),
        List.of(),
        List.of(),
        List.of(PLACE));
  }
}
