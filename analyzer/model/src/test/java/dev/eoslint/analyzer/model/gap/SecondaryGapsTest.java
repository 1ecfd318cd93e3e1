package dev.eoslint.analyzer.model.gap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Grounds.Doubt;
import dev.eoslint.analyzer.model.Grounds.Gap;
import dev.eoslint.analyzer.model.Grounds.Harm;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.guarantee.Guarantee;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class SecondaryGapsTest {
  private static final Site SEND = Site.startOf("Send.java");
  private static final Site OTHER = Site.startOf("Other.java");

  @Test
  void onePlaceTellsItsMainGapWithAllDoubts() {
    Grounds grounds =
        SecondaryGaps.ofUnreachedCall(Doubt.LOSS, SEND)
            .and(SecondaryGaps.ofCondition(Doubt.LOSS, SEND, "It depends."))
            .and(Grounds.open(Doubt.DUPLICATE, SEND, "Not known.", "Declare it."));

    assertThat(SecondaryGaps.foldedIn(grounds).gaps())
        .containsExactly(new Gap(Doubt.LOSS_AND_DUPLICATE, SEND, "Not known.", "Declare it."));
  }

  @Test
  void aFindingIsAGapOnlyWhereNothingElseWithholdsTheVerdict() {
    Grounds finding = SecondaryGaps.ofFinding(Doubt.LOSS, SEND, "It is lost.");

    assertThat(SecondaryGaps.foldedIn(finding).gaps()).hasSize(1);
    assertThat(
            SecondaryGaps.foldedIn(finding.and(Grounds.broken(Harm.LOSS, OTHER, "Lost."))).gaps())
        .isEmpty();
  }

  /**
   * A pipeline joins the folded grounds of its outputs with others, so that must not matter either.
   */
  @Test
  void foldingChangesNoGuarantee() {
    List<Grounds> parts = new ArrayList<>();
    for (Doubt doubt : Doubt.values()) {
      parts.add(SecondaryGaps.ofFinding(doubt, SEND, "A finding."));
      parts.add(SecondaryGaps.ofCondition(doubt, OTHER, "It depends."));
      parts.add(Grounds.open(doubt, OTHER, "Not known.", "Declare it."));
    }
    parts.add(Grounds.broken(Harm.LOSS, OTHER, "Lost."));
    parts.add(Grounds.broken(Harm.DUPLICATE, OTHER, "Repeated."));

    for (int subset = 0; subset < 1 << parts.size(); subset++) {
      int chosen = subset;
      Grounds grounds =
          Grounds.all(
                  IntStream.range(0, parts.size())
                      .filter(index -> ((chosen >> index) & 1) == 1)
                      .mapToObj(parts::get))
              .and(Grounds.shown(SEND, "Confirmed."));
      Grounds folded = SecondaryGaps.foldedIn(grounds);
      assertThat(Guarantee.of(folded)).isEqualTo(Guarantee.of(grounds));
      for (Grounds more : parts) {
        assertThat(Guarantee.of(folded.and(more))).isEqualTo(Guarantee.of(grounds.and(more)));
      }
    }
  }
}
