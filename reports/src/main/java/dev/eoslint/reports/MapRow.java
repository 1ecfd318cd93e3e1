package dev.eoslint.reports;

import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.guarantee.Guarantee;
import dev.eoslint.analyzer.model.guarantee.GuaranteeMap;
import dev.eoslint.analyzer.model.guarantee.PipelineVerdict;
import dev.eoslint.analyzer.model.guarantee.Route;
import dev.eoslint.analyzer.model.guarantee.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An output or an effect, for the tables that list them alike.
 *
 * @param target the topic or the call; empty in the only row of a pipeline that writes nothing
 * @param system the external system; empty for a topic
 */
record MapRow(String id, String target, String system, Verdict verdict, String mechanism) {

  Guarantee guarantee() {
    return verdict.guarantee();
  }

  String label() {
    return VerdictWords.label(guarantee(), verdict.dropsRecords());
  }

  static String labelOf(Route route, GuaranteeMap map) {
    return VerdictWords.label(route.guarantee(), map.dropsRecordsOn(route));
  }

  /** Returns whether the label of any of a pipeline's rows has an asterisk. */
  static boolean isMarked(PipelineVerdict pipeline) {
    return pipeline.verdict().dropsRecords()
        || of(pipeline).stream().anyMatch(row -> row.verdict.dropsRecords());
  }

  /** Returns at least one row, and one more if the pipeline is weaker than its known writes. */
  static List<MapRow> of(PipelineVerdict pipeline) {
    List<MapRow> rows =
        Stream.concat(
                pipeline.outputs().stream()
                    .map(it ->
                        new MapRow(it.id(), it.topic().name(), "", it.verdict(), it.mechanism())),
                pipeline.effects().stream()
                    .map(it ->
                        new MapRow(it.id(), it.call(), it.system(), it.verdict(), it.mechanism())))
            .toList();
    Guarantee whole = pipeline.verdict().guarantee();
    if (rows.isEmpty()) {
      return List.of(new MapRow(pipeline.id(), "", "", pipeline.verdict(), ""));
    }
    boolean hidesWeakness =
        whole == Guarantee.UNKNOWN
            ? rows.stream().noneMatch(row -> row.guarantee() == whole)
            : Stream.of(Grounds.Harm.values())
                .anyMatch(harm ->
                    !whole.rulesOut(harm)
                        && rows.stream().allMatch(row -> row.guarantee().rulesOut(harm)));
    return hidesWeakness
        ? Stream.concat(
                rows.stream(),
                Stream.of(new MapRow(pipeline.id(), "(anything else)", "", pipeline.verdict(), "")))
            .toList()
        : rows;
  }

  /** Returns the name of a pipeline, marked if it comes from a peer. */
  static String nameOf(PipelineVerdict pipeline) {
    return pipeline.name() + pipeline.peer().map(" [peer %s]"::formatted).orElse("");
  }

  /** Returns the stops of a route: its pipelines, and then the topic or call at its end. */
  static List<String> stopsOf(Route route, GuaranteeMap map) {
    List<PipelineVerdict> pipelines =
        route.pipelines().stream().map(map::pipeline).flatMap(Optional::stream).toList();
    return Stream.concat(
            pipelines.stream().map(MapRow::nameOf),
            of(pipelines.get(pipelines.size() - 1)).stream()
                .filter(row -> row.id.equals(route.destination()) && !row.target.isEmpty())
                .map(MapRow::target))
        .toList();
  }

  /** Returns the name of a route's weakest link; empty if the route is as strong as can be. */
  static Optional<String> weakestLinkOf(Route route, GuaranteeMap map) {
    return route.guarantee() == Guarantee.EXACTLY_ONCE
        ? Optional.empty()
        : map.pipeline(route.weakestLink()).map(MapRow::nameOf);
  }

  /** Returns what follows the target of an effect: its system in parentheses. */
  String systemSuffix() {
    return system.isEmpty() ? "" : " (" + system + ")";
  }
}
