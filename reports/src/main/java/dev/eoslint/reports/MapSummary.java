package dev.eoslint.reports;

import static dev.eoslint.reports.Wording.counted;
import static java.util.stream.Collectors.joining;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.guarantee.Guarantee;
import dev.eoslint.analyzer.model.guarantee.GuaranteeMap;
import dev.eoslint.analyzer.model.guarantee.PipelineVerdict;
import java.util.Arrays;
import java.util.List;

/** The line that sums up a map. */
public final class MapSummary {

  private MapSummary() {}

  /** Returns the verdicts counted, and what was not checked. */
  public static String of(LintResult result) {
    List<CoverageGap> gaps = result.coverage().allGaps();
    return ofVerdicts(result.guarantees().map())
        + ofPeers(result)
        + (gaps.isEmpty() ? "" : " Not checked: " + SummaryLine.ofGaps(gaps) + ".")
        + (result.incomplete() ? " " + SummaryLine.PART_NOT_CHECKED + "." : "");
  }

  static String ofVerdicts(GuaranteeMap map) {
    if (map.pipelines().isEmpty()) {
      return "No Kafka pipelines were found.";
    }
    return counted(map.pipelines().size(), "pipeline")
        + Arrays.stream(Guarantee.values())
            .filter(guarantee -> count(map, guarantee) > 0)
            .map(guarantee -> phrase(map, guarantee))
            .collect(joining(", ", ": ", "."));
  }

  private static String phrase(GuaranteeMap map, Guarantee guarantee) {
    long all = count(map, guarantee);
    long dropping =
        map.pipelines().stream()
            .map(PipelineVerdict::verdict)
            .filter(verdict -> verdict.guarantee() == guarantee && verdict.dropsRecords())
            .count();
    String share = dropping == all ? "" : dropping + " ";
    return all
        + " "
        + guarantee.label()
        + (dropping == 0 ? "" : " (" + share + "unless a record is dropped)");
  }

  /** Returns a further sentence, or nothing without peers. */
  static String ofPeers(LintResult result) {
    int peers = result.guarantees().neighborhood().peers().all().size();
    long pipelines =
        result.guarantees().withPeers().pipelines().stream()
            .filter(each -> each.peer().isPresent())
            .count();
    return peers == 0
        ? ""
        : " From " + counted(peers, "peer") + ": " + counted(pipelines, "pipeline") + ".";
  }

  static long count(GuaranteeMap map, Guarantee guarantee) {
    return map.pipelines().stream().filter(it -> it.verdict().guarantee() == guarantee).count();
  }
}
