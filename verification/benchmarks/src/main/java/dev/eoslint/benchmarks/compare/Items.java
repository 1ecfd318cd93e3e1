package dev.eoslint.benchmarks.compare;

import dev.eoslint.benchmarks.report.FoldedPlace;
import dev.eoslint.benchmarks.report.MappedPipeline;
import dev.eoslint.benchmarks.report.Place;
import dev.eoslint.benchmarks.report.ReportedFinding;
import dev.eoslint.benchmarks.report.ReportedGap;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Turns reports into items. */
final class Items {
  private Items() {}

  /** Returns an item for each place of a finding, however the report has folded them. */
  static List<Item> findings(List<ReportedFinding> findings) {
    List<Item> items = new ArrayList<>();
    for (ReportedFinding finding : findings) {
      String level = finding.lowered() ? "info (strict: warning)" : finding.severity();
      List<Place> explaining = new ArrayList<>(finding.related());
      finding.folded().forEach(part -> explaining.remove(part.place()));
      items.add(
          new Item(
              finding.rule(),
              finding.place(),
              level,
              finding.message(),
              finding.evidence(),
              List.copyOf(explaining)));
      for (FoldedPlace part : finding.folded()) {
        // An error is never folded into another finding.
        items.add(
            new Item(part.rule(), part.place(), level.equals("error") ? "warning" : level, ""));
      }
    }
    return List.copyOf(items);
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
        subject, write.place(), write.verdict(), write.id(), "", List.of(pipeline.place()));
  }
}
