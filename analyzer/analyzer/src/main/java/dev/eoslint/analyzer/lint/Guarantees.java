package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.lint.peer.Neighborhood;
import dev.eoslint.analyzer.model.Api;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.guarantee.GuaranteeMap;
import dev.eoslint.analyzer.model.guarantee.PipelineVerdict;
import dev.eoslint.analyzer.model.guarantee.WeakenedGuarantee;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.verdict.Verdicts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The verdicts of a run. The routes among them are worked out when they are first asked for. */
@Api
public final class Guarantees {

  /** No pipelines. */
  public static final Guarantees NONE = of(GuaranteeMap.EMPTY);

  private final List<PipelineVerdict> pipelines;
  private final Deferred<GuaranteeMap> map;
  private final Supplier<List<WeakenedGuarantee>> weakened;
  private final Neighborhood neighborhood;
  private final Deferred<GuaranteeMap> withPeers;
  private final Supplier<List<Inspection>> inspections;

  static Guarantees of(
      List<PipelineVerdict> all, Neighborhood peers, Supplier<List<Inspection>> inspections) {
    return new Guarantees(all, () -> Verdicts.map(all), List::of, peers, inspections);
  }

  private Guarantees(
      List<PipelineVerdict> pipelines,
      Supplier<GuaranteeMap> map,
      Supplier<List<WeakenedGuarantee>> weakened,
      Neighborhood neighborhood,
      Supplier<List<Inspection>> inspections) {
    this.inspections = inspections;
    this.pipelines = pipelines;
    this.map = new Deferred<>(map);
    this.weakened = weakened;
    this.neighborhood = neighborhood;
    this.withPeers = new Deferred<>(() -> neighborhood.around(map()));
  }

  /** Returns verdicts that are known already. */
  public static Guarantees of(GuaranteeMap map) {
    return new Guarantees(map.pipelines(), () -> map, List::of, Neighborhood.NONE, List::of);
  }

  /** Returns the pipelines of the map, without the cost of its routes. */
  @Api
  public List<PipelineVerdict> pipelines() {
    return pipelines;
  }

  /** Returns the verdicts. Rule settings, suppressions and baselines do not change them. */
  public GuaranteeMap map() {
    return map.get();
  }

  /**
   * Returns {@link #map} with the pipelines of the peers after its own, and the routes through all.
   */
  public GuaranteeMap withPeers() {
    return withPeers.get();
  }

  /** Returns the suspects of each pipeline that the run has seen, wherever it starts. */
  public List<Inspection> inspections() {
    return inspections.get();
  }

  /** Returns what this repository and its peers tell each other. */
  public Neighborhood neighborhood() {
    return neighborhood;
  }

  /**
   * Returns these verdicts, compared with those of an earlier revision.
   *
   * @param revision is asked only by {@link #weakened}, and may throw {@link UncheckedIOException}
   * @param inFull gives these verdicts with every pipeline searched. It is asked only if one has
   *     lost its transaction, and so its place in the search
   */
  public Guarantees since(Supplier<GuaranteeMap> revision, Supplier<GuaranteeMap> inFull) {
    Deferred<List<WeakenedGuarantee>> weaker =
        new Deferred<>(() -> {
          GuaranteeMap earlier = revision.get();
          return WeakenedGuarantee.between(
              earlier, WeakenedGuarantee.needSearch(earlier, map()) ? inFull.get() : map());
        });
    return new Guarantees(pipelines, map, weaker, neighborhood, inspections);
  }

  /**
   * Returns the verdicts that are weaker than in the merge base; none if there was no comparison.
   *
   * @throws IOException when the merge base had not been analyzed yet, and cannot be read
   */
  public List<WeakenedGuarantee> weakened() throws IOException {
    try {
      return pipelines.isEmpty() ? List.of() : weakened.get();
    } catch (UncheckedIOException unreadable) {
      throw new IOException(unreadable.getMessage(), unreadable);
    }
  }

  Guarantees restrictedTo(Predicate<Site> sites) {
    return new Guarantees(
        pipelines.stream().filter(each -> sites.test(each.site())).toList(),
        () -> map().restrictedTo(sites),
        () -> weakened.get().stream().filter(each -> sites.test(each.site())).toList(),
        neighborhood,
        inspections);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Guarantees that && map().equals(that.map());
  }

  @Override
  public int hashCode() {
    return map().hashCode();
  }
}
