package dev.eoslint.reports;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.guarantee.Guarantee;
import dev.eoslint.analyzer.model.guarantee.PipelineVerdict;
import dev.eoslint.analyzer.rule.Finding;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Picks the gaps that a check shows by default: those that could hide the most from the gate. */
final class MainGaps {
  private static final int SHOWN = 3;

  private final Map<String, PipelineVerdict> pipelines = new HashMap<>();
  private final Set<Site> findings;

  /** What a gap could hide from a failing build, from the most to the least. */
  private enum Weight {
    /** Auto-commit, the isolation level or the id of a transactional pipeline. */
    HEADLINE,
    /** All code of a module in another language. */
    LANGUAGE,
    /** Code that runs in a Kafka transaction and was not read, which may call another system. */
    CODE_IN_TRANSACTION,
    /** Anything else about a transactional pipeline. */
    TRANSACTION,
    WHOLE_FILE,
    PROMISE,
    WHOLE_CLIENT,
    SETTING,
    VERDICT,
    RELEASE,
    DETAIL,
    /** An unseen call outside transactions and promises, where repeating it is only an info. */
    PLAIN_CALL,
    /** Whether a harm that was found can happen at run time, outside transactions and promises. */
    PLAIN_CONDITION,
    NOTHING_NEW
  }

  /**
   * A gap with what ranks it.
   *
   * @param turn how many gaps of the same weight and cause rank before it
   */
  private record Ranked(CoverageGap gap, Weight weight, int turn) {}

  private MainGaps(LintResult result) {
    result.guarantees().pipelines().forEach(each -> pipelines.put(each.id(), each));
    findings = result.unfolded().stream().map(Finding::site).collect(Collectors.toSet());
  }

  /**
   * Returns up to three gaps that no item of a main check stands for and nobody has accepted, the
   * weightiest first. Among equals, each cause gets its turn.
   */
  static List<CoverageGap> of(LintResult result) {
    NamedItems items = new NamedItems(result);
    AnsweredGaps answered = new AnsweredGaps(result, /* failOnGaps= */ false);
    List<CoverageGap> gaps =
        result.coverage().gaps().stream()
            .filter(gap -> !items.standFor(gap) && !answered.contains(gap))
            .toList();
    return gaps.isEmpty() ? gaps : new MainGaps(result).among(gaps);
  }

  private List<CoverageGap> among(List<CoverageGap> gaps) {
    Comparator<CoverageGap> widestFirst =
        Comparator.comparingInt((CoverageGap gap) -> -gap.pipelines().size())
            .thenComparingInt(this::fewestGapsOfAPipeline);
    Map<List<Object>, Integer> turns = new HashMap<>();
    List<Ranked> ranked = new ArrayList<>();
    for (CoverageGap gap : gaps.stream().sorted(widestFirst).toList()) {
      Weight weight = weightOf(gap);
      int turn = turns.merge(List.of(weight, gap.kind(), gap.remedy()), 1, Integer::sum) - 1;
      ranked.add(new Ranked(gap, weight, turn));
    }
    return ranked.stream()
        .sorted(Comparator.comparing(Ranked::weight).thenComparingInt(Ranked::turn))
        .limit(SHOWN)
        .map(Ranked::gap)
        .toList();
  }

  /** The fewer gaps a pipeline has, the sooner closing one of them gives it a verdict. */
  private int fewestGapsOfAPipeline(CoverageGap gap) {
    return pipelinesOf(gap)
        .mapToInt(each -> each.verdict().grounds().gaps().size())
        .min()
        .orElse(0);
  }

  private Weight weightOf(CoverageGap gap) {
    if (gap.headline()) {
      return Weight.HEADLINE;
    }
    Weight ofKind =
        switch (gap.kind()) {
          case UNSUPPORTED_LANGUAGE -> Weight.LANGUAGE;
          case UNSUPPORTED_FRAMEWORK, UNREADABLE_FILE, INTERNAL_ERROR -> Weight.WHOLE_FILE;
          case BUDGET_EXHAUSTED, UNRESOLVED_FACTORY, UNREACHED_CODE -> Weight.WHOLE_CLIENT;
          case UNSUPPORTED_VERSION -> Weight.RELEASE;
          case UNKNOWN_SETTING -> Weight.SETTING;
          case UNSEEN_CODE, ANALYSIS_LIMIT -> Weight.DETAIL;
          case UNDECIDED -> findings.contains(gap.site()) ? Weight.NOTHING_NEW : Weight.DETAIL;
          case DEAD_CODE -> Weight.NOTHING_NEW;
        };
    if (ofKind == Weight.NOTHING_NEW) {
      return ofKind;
    }
    Weight inPipelines =
        pipelinesOf(gap)
            .map(each -> weightIn(each, gap))
            .min(Comparator.naturalOrder())
            .orElse(ofKind);
    return ofKind == Weight.DETAIL ? inPipelines : Collections.min(List.of(ofKind, inPipelines));
  }

  private static Weight weightIn(PipelineVerdict pipeline, CoverageGap gap) {
    boolean unseen = gap.kind() == CoverageGap.Kind.UNSEEN_CODE;
    if (pipeline.transactional()) {
      return unseen || gap.kind() == CoverageGap.Kind.ANALYSIS_LIMIT
          ? Weight.CODE_IN_TRANSACTION
          : Weight.TRANSACTION;
    }
    Guarantee guarantee = pipeline.verdict().guarantee();
    if (pipeline.promises().stream().anyMatch(each -> !guarantee.satisfies(each.guarantee()))) {
      return Weight.PROMISE;
    } else if (unseen) {
      return Weight.PLAIN_CALL;
    } else if (isCondition(gap, pipeline)) {
      return Weight.PLAIN_CONDITION;
    }
    // Where a loss is open, a doubt about duplicates is not what withholds the verdict.
    List<Site> losses =
        pipeline.verdict().grounds().gaps().stream()
            .filter(open -> open.doubt() != Grounds.Doubt.DUPLICATE)
            .map(Grounds.Gap::site)
            .toList();
    return guarantee == Guarantee.UNKNOWN && (losses.isEmpty() || losses.contains(gap.site()))
        ? Weight.VERDICT
        : Weight.DETAIL;
  }

  private static boolean isCondition(CoverageGap gap, PipelineVerdict pipeline) {
    return gap.kind() == CoverageGap.Kind.UNDECIDED
        && pipeline.verdict().grounds().gaps().stream()
            .anyMatch(open ->
                open.kind() == Grounds.GapKind.UNKNOWN_CONDITION && open.site().equals(gap.site()));
  }

  private Stream<PipelineVerdict> pipelinesOf(CoverageGap gap) {
    return gap.pipelines().stream().flatMap(id -> Stream.ofNullable(pipelines.get(id)));
  }
}
