package dev.eoslint.reports;

import dev.eoslint.analyzer.model.CoverageGap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The gaps of one kind that one remedy would settle.
 *
 * @param gaps at least one, in their natural order
 */
record GapCause(CoverageGap.Kind kind, String remedy, List<CoverageGap> gaps) {
  private static final int EXAMPLES = 3;

  /**
   * Returns the causes of undecided checks, then the others by kind, and those with more gaps
   * first.
   */
  static List<GapCause> of(List<CoverageGap> gaps) {
    return gaps.stream()
        .collect(Collectors.groupingBy(gap -> Map.entry(gap.kind(), gap.remedy())))
        .entrySet()
        .stream()
        .map(
            each -> new GapCause(each.getKey().getKey(), each.getKey().getValue(), each.getValue()))
        .sorted(
            Comparator.comparing((GapCause cause) -> !cause.gaps().get(0).headline())
                .thenComparing(GapCause::kind)
                .thenComparingInt(cause -> -cause.gaps().size())
                .thenComparing(GapCause::remedy))
        .toList();
  }

  /** Returns a few gaps, with different reasons where there are such. */
  List<CoverageGap> examples() {
    Set<String> reasons = new HashSet<>();
    List<CoverageGap> different = new ArrayList<>();
    for (CoverageGap gap : gaps) {
      if (reasons.add(gap.reason())) {
        different.add(gap);
      }
    }
    return Stream.concat(different.stream(), gaps.stream())
        .distinct()
        .limit(EXAMPLES)
        .sorted()
        .toList();
  }

  /** Returns {@code unseen code, 12 places in 3 pipelines}. */
  String title() {
    long pipelines = gaps.stream().flatMap(gap -> gap.pipelines().stream()).distinct().count();
    return Wording.of(kind).replace('-', ' ')
        + ", "
        + Wording.counted(gaps.size(), "place")
        + (pipelines == 0 ? "" : " in " + Wording.counted(pipelines, "pipeline"));
  }
}
