package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.CoverageGap.Kind;
import dev.eoslint.analyzer.model.GapSubject;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.guarantee.PipelineVerdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The one list of coverage gaps, which includes what the verdicts leave open. It keeps the gaps of
 * verdicts that each entry stands for.
 */
final class VerdictGaps {

  private record Place(Site site, Kind kind) {}

  private record Origin(String pipeline, Grounds.Gap gap) {}

  private final Map<CoverageGap, List<Origin>> origins = new TreeMap<>();

  /** Lists {@code known} and the gaps of the pipelines, each once. */
  VerdictGaps(List<CoverageGap> known, List<PipelineVerdict> pipelines) {
    known.forEach(gap -> origins.put(gap, new ArrayList<>()));
    Map<Place, List<CoverageGap>> byPlace =
        known.stream().collect(Collectors.groupingBy(gap -> new Place(gap.site(), gap.kind())));
    for (PipelineVerdict pipeline : pipelines) {
      for (Grounds.Gap open : pipeline.verdict().grounds().gaps()) {
        // The user has chosen not to search, and the summary says so.
        if (open.kind() != Grounds.GapKind.NOT_SEARCHED) {
          for (CoverageGap gap : entriesFor(open, byPlace)) {
            origins
                .computeIfAbsent(gap, first -> new ArrayList<>())
                .add(new Origin(pipeline.id(), open));
          }
        }
      }
    }
  }

  private static List<CoverageGap> entriesFor(
      Grounds.Gap open, Map<Place, List<CoverageGap>> known) {
    List<CoverageGap> own =
        List.of(
            new CoverageGap(
                open.site(),
                kindOf(open),
                open.reason(),
                open.remedy(),
                List.of(),
                false,
                open.advice(),
                /* headline= */ false));
    return open.subject() instanceof GapSubject.Repeated repeated
        ? known.getOrDefault(new Place(open.site(), repeated.kind()), own)
        : own;
  }

  /** Returns the gaps in order, each with the pipelines that it leaves open. */
  List<CoverageGap> all() {
    return origins.entrySet().stream()
        .map(each ->
            each.getKey()
                .withPipelines(
                    each.getValue().stream().map(Origin::pipeline).distinct().sorted().toList()))
        .toList();
  }

  /** Returns whether {@code gap} stands for a gap of a verdict that passes {@code test}. */
  boolean standsFor(CoverageGap gap, Predicate<Grounds.Gap> test) {
    return origins.getOrDefault(gap, List.of()).stream().map(Origin::gap).anyMatch(test);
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
          UNKNOWN_CONSUMER,
          UNPROVEN_INBOX,
          UNTRACED_KEY ->
          Kind.UNDECIDED;
    };
  }
}
