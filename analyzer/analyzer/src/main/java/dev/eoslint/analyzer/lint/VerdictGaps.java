package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.CoverageGap.Kind;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.guarantee.PipelineVerdict;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Brings what the verdicts leave open into the one list of coverage gaps. */
final class VerdictGaps {

  private record Place(Site site, String remedy) {}

  private VerdictGaps() {}

  /**
   * Returns {@code known} and the gaps of the pipelines, each once and with the pipelines that it
   * leaves open. A verdict repeats a known gap with its place and remedy.
   */
  static List<CoverageGap> addedTo(List<CoverageGap> known, List<PipelineVerdict> pipelines) {
    Map<CoverageGap, Set<String>> ids = new TreeMap<>();
    Map<Place, CoverageGap> byPlace = new HashMap<>();
    for (CoverageGap gap : known) {
      ids.put(gap, new TreeSet<>());
      byPlace.putIfAbsent(new Place(gap.site(), gap.remedy()), gap);
    }
    for (PipelineVerdict pipeline : pipelines) {
      for (Grounds.Gap open : pipeline.verdict().grounds().gaps()) {
        if (open.kind() == Grounds.GapKind.NOT_SEARCHED) {
          // The user has chosen that, and the summary says it.
          continue;
        }
        CoverageGap gap =
            byPlace.getOrDefault(
                new Place(open.site(), open.remedy()),
                new CoverageGap(
                    open.site(),
                    kindOf(open),
                    open.reason(),
                    open.remedy(),
                    List.of(),
                    false,
                    open.advice()));
        ids.computeIfAbsent(gap, first -> new TreeSet<>()).add(pipeline.id());
      }
    }
    return ids.entrySet().stream()
        .map(each -> each.getKey().withPipelines(List.copyOf(each.getValue())))
        .toList();
  }

  private static Kind kindOf(Grounds.Gap gap) {
    return switch (gap.kind()) {
      case UNSEEN_CODE -> Kind.UNSEEN_CODE;
      case ANALYSIS_LIMIT, UNREACHED_CALL -> Kind.ANALYSIS_LIMIT;
      case UNKNOWN_SETTING -> Kind.UNKNOWN_SETTING;
      case UNDECIDED,
          FINDING,
          REJECTED_CALL,
          DIVERGENT_RETRY,
          UNKNOWN_CONDITION,
          NOT_SEARCHED,
          UNKNOWN_CONSUMER ->
          Kind.UNDECIDED;
    };
  }
}
