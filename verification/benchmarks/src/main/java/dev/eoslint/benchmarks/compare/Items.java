package dev.eoslint.benchmarks.compare;

import dev.eoslint.benchmarks.report.MappedPipeline;
import dev.eoslint.benchmarks.report.ReportedFinding;
import dev.eoslint.benchmarks.report.ReportedGap;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Turns reports into items. */
final class Items {
  private Items() {}

  static List<Item> findings(List<ReportedFinding> findings) {
    return findings.stream()
        .map(finding ->
            new Item(
                finding.rule(),
                finding.place(),
                finding.lowered() ? "info (strict: warning)" : finding.severity(),
                finding.message(),
                finding.evidence(),
                finding.related(),
                finding.labelled()))
        .toList();
  }

  /** Returns a gap that both reports have only once. */
  static List<Item> gaps(List<ReportedGap> ofCheck, List<ReportedGap> ofMap) {
    Set<ReportedGap> checked = Set.copyOf(ofCheck);
    Set<ReportedGap> mapped = Set.copyOf(ofMap);
    return Stream.concat(
            ofCheck.stream().map(gap -> gap(gap, mapped.contains(gap) ? "" : " of the check")),
            ofMap.stream()
                .filter(gap -> !checked.contains(gap))
                .map(gap -> gap(gap, " of the map")))
        .toList();
  }

  private static Item gap(ReportedGap gap, String shown) {
    return new Item(
        gap.kind(), gap.place(), (gap.advisory() ? "advisory gap" : "gap") + shown, gap.reason());
  }

  static List<Item> verdicts(List<MappedPipeline> pipelines) {
    List<Item> items = new ArrayList<>();
    for (MappedPipeline pipeline : pipelines) {
      items.add(new Item("pipeline", pipeline.place(), pipeline.verdict(), pipeline.id()));
      pipeline.outputs().forEach(write -> items.add(verdict("output", write, pipeline)));
      pipeline.effects().forEach(write -> items.add(verdict("effect", write, pipeline)));
    }
    return List.copyOf(items);
  }

  private static Item verdict(String subject, MappedPipeline.Write write, MappedPipeline pipeline) {
    return new Item(
        subject,
        write.place(),
        write.verdict(),
        write.id(),
        "",
        List.of(pipeline.place()),
        List.of());
  }
}
