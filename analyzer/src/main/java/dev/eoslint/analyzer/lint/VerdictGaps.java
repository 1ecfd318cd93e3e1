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

  /** The kind follows from how the remedy begins. No beginning is the start of another. */
  private static final Map<Kind, List<String>> REMEDIES =
      Map.of(
          Kind.UNSEEN_CODE,
          List.of(
              "Assign that object",
              "Declare what it does",
              "Include its sources",
              "Pass a lambda",
              "Return a lambda"),
          Kind.ANALYSIS_LIMIT,
          List.of(
              "Fix its syntax",
              "Review its failure paths",
              "Review that its work is finished",
              "Call what handles it"),
          Kind.UNKNOWN_SETTING,
          List.of(
              "Set it in the sources",
              "Set it to a constant",
              "Set it unconditionally",
              "Set one ack mode",
              "Include the module or library",
              "Name the profiles",
              "Select the profile"));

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
        CoverageGap gap =
            byPlace.getOrDefault(
                new Place(open.site(), open.remedy()),
                new CoverageGap(open.site(), kindOf(open), open.reason(), open.remedy()));
        ids.computeIfAbsent(gap, first -> new TreeSet<>()).add(pipeline.id());
      }
    }
    return ids.entrySet().stream()
        .map(each -> each.getKey().withPipelines(List.copyOf(each.getValue())))
        .toList();
  }

  private static Kind kindOf(Grounds.Gap gap) {
    return REMEDIES.entrySet().stream()
        .filter(kind -> kind.getValue().stream().anyMatch(gap.remedy()::startsWith))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(Kind.UNDECIDED);
  }
}
