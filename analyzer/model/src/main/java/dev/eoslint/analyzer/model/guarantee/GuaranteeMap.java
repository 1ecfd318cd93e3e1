package dev.eoslint.analyzer.model.guarantee;

import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The verdicts of a run. Credentials in its texts are masked.
 *
 * @param pipelines in the order of their ids
 * @param routes for each final output or effect, the shortest route for each guarantee that records
 *     can reach it with, in the order of their destinations
 */
public record GuaranteeMap(List<PipelineVerdict> pipelines, List<Route> routes) {

  /** No pipelines. */
  public static final GuaranteeMap EMPTY = new GuaranteeMap(List.of(), List.of());

  /** Copies the lists. */
  public GuaranteeMap {
    pipelines = List.copyOf(pipelines);
    routes = List.copyOf(routes);
  }

  /** Returns the pipeline with this id. */
  public Optional<PipelineVerdict> pipeline(String id) {
    return pipelines.stream().filter(pipeline -> pipeline.id().equals(id)).findFirst();
  }

  /** Returns for a route what {@link Verdict#dropsRecords} does for a pipeline. */
  public boolean dropsRecordsOn(Route route) {
    return route.guarantee().satisfies(Guarantee.EFFECTIVELY_ONCE)
        && route.pipelines().stream()
            .flatMap(id -> pipeline(id).stream())
            .flatMap(pipeline -> pipeline.verdict().grounds().assumptions().stream())
            .anyMatch(Grounds.Assumption::dropsRecords);
  }

  /** Returns the pipelines that start at the given sites, and the routes among them. */
  public GuaranteeMap restrictedTo(Predicate<Site> sites) {
    List<PipelineVerdict> kept =
        pipelines.stream().filter(each -> sites.test(each.site())).toList();
    Set<String> ids = kept.stream().map(PipelineVerdict::id).collect(Collectors.toSet());
    return new GuaranteeMap(
        kept, routes.stream().filter(route -> ids.containsAll(route.pipelines())).toList());
  }
}
