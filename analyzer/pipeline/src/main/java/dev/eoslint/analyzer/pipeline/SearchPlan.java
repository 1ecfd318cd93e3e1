package dev.eoslint.analyzer.pipeline;

import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.model.Demand;
import dev.eoslint.analyzer.model.FlowTrait;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.program.Programs;
import dev.eoslint.analyzer.pipeline.search.PreparedSearch;
import dev.eoslint.analyzer.pipeline.search.PreparedSearch.Extent;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which flows of a unit are searched, and how far, to meet the run's demand. */
final class SearchPlan {

  private final Demand demand;
  private final Map<FlowCode, Set<FlowTrait>> traits;

  /** The effects of the flows that the demand needs searched in full. */
  private final Set<Site> judgedEffects;

  /** Takes the traits of each flow; none if the run asks for everything. */
  SearchPlan(Demand demand, List<FlowCode> flows, Map<FlowCode, Set<FlowTrait>> traits) {
    this.demand = demand;
    this.traits = traits;
    // A skipped call hides its effects. Only the listener that ran it first shows that a finding
    // there needs the second run, so it must stay unsearched.
    this.judgedEffects =
        traits.isEmpty() || flows.stream().anyMatch(code -> code.trace().isShallow())
            ? Set.of()
            : flows.stream()
                .filter(code -> demandedExtentOf(code) == Extent.FULL)
                .flatMap(SearchPlan::effectSites)
                .collect(Collectors.toSet());
  }

  /**
   * Returns the search of a flow. One that shares an effect with a demanded flow is searched too: a
   * finding on that effect would otherwise cost a second run of the unit.
   */
  PreparedSearch prepare(FlowCode code) {
    Extent extent =
        effectSites(code).anyMatch(judgedEffects::contains) ? Extent.FULL : demandedExtentOf(code);
    return extent == Extent.NONE
        ? PreparedSearch.skipped(code)
        : PreparedSearch.of(code, Programs.of(code), extent);
  }

  /** Records with a flow that it was not searched, so that rules which need it count as partial. */
  void markNotSearched(FlowCode code) {
    code.flow().markNotSearched(traits.getOrDefault(code, Set.of()));
  }

  private Extent demandedExtentOf(FlowCode code) {
    Set<FlowTrait> ofFlow = traits.get(code);
    if (ofFlow == null) {
      return Extent.FULL;
    } else if (!demand.includes(code.flow().entry(), ofFlow)) {
      return Extent.NONE;
    }
    Set<FlowTrait> others = new HashSet<>(ofFlow);
    others.remove(FlowTrait.EARLY_COMMIT);
    return demand.includes(code.flow().entry(), others) || ofFlow.contains(FlowTrait.POLL_LOOP)
        ? Extent.FULL
        : Extent.IF_COMMITS_EARLY;
  }

  private static Stream<Site> effectSites(FlowCode code) {
    return code.events(event -> event.isWork() && !event.isSend()).map(Event::site);
  }
}
