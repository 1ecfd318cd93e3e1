package dev.eoslint.analyzer.pipeline;

import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.model.Demand;
import dev.eoslint.analyzer.model.FlowTrait;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Suspect;
import dev.eoslint.analyzer.pipeline.call.CallDefaults;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.program.FlowTraits;
import dev.eoslint.analyzer.pipeline.program.Programs;
import dev.eoslint.analyzer.pipeline.search.PreparedSearch;
import dev.eoslint.analyzer.pipeline.suspect.Exemption;
import dev.eoslint.analyzer.pipeline.suspect.SuspectCandidate;
import dev.eoslint.analyzer.pipeline.suspect.Suspects;
import dev.eoslint.analyzer.source.Deferred;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which flows of a unit are searched, and with what budget, to meet the run's demand. */
final class SearchPlan {

  private final Demand demand;
  private final CallDefaults defaults;
  private final List<FlowCode> flows;
  private final Map<FlowCode, Set<FlowTrait>> skipped;
  private final Map<FlowCode, List<Suspects.Found>> suspects = new HashMap<>();

  /** The calls in Kafka transactions, other than sends. The main checks judge each of them. */
  private final Deferred<Set<Site>> judgedCalls = new Deferred<>(this::callsInTransactions);

  /** Takes the traits of each flow; none if the run asks for everything. */
  SearchPlan(
      Demand demand,
      CallDefaults defaults,
      List<FlowCode> flows,
      Map<FlowCode, Set<FlowTrait>> traits) {
    this.demand = demand;
    this.defaults = defaults;
    this.flows = flows;
    this.skipped = outsideDemand(traits);
  }

  /** Returns the search of a flow, or one that finds nothing if the run has no use for it. */
  PreparedSearch prepare(FlowCode code) {
    Set<FlowTrait> traits = skipped.get(code);
    if (traits != null) {
      code.flow().markNotSearched(traits);
      return PreparedSearch.skipped(code);
    }
    PreparedSearch search = PreparedSearch.of(code, Programs.of(code));
    return isUnsuspectedSender(search) ? search.startingSmall() : search;
  }

  /** Returns the places where a searched flow could lose a record. */
  List<Suspects.Found> suspectsOf(PreparedSearch search) {
    return suspects.computeIfAbsent(
        search.code(), code -> Suspects.of(code, search.plans(), defaults));
  }

  /**
   * Returns whether a run that asks for less needs only a first look at a flow. That never holds
   * for a consumer: only the search shows that a redelivery gets past a duplicate check.
   */
  private boolean isUnsuspectedSender(PreparedSearch search) {
    FlowCode code = search.code();
    return !demand.equals(Demand.EVERYTHING)
        && code.onlyProduces()
        && !demand.entries().contains(code.flow().entry())
        && !code.has(event -> judgedCalls.get().contains(event.site()))
        && suspectsOf(search).stream().map(Suspects.Found::candidate).noneMatch(SearchPlan::isOpen);
  }

  /**
   * Returns whether a suspect needs the full search: it is not a plain call, and has no exemption
   * other than retries. A retry loses nothing, but can repeat a send in its transaction.
   */
  private static boolean isOpen(SuspectCandidate suspect) {
    return suspect.kind() != Suspect.Kind.CALL
        && suspect.exemption().filter(reason -> reason != Exemption.RETRIES).isEmpty();
  }

  private Set<Site> callsInTransactions() {
    return flows.stream()
        .flatMap(code ->
            code.events(event ->
                event.isWorkOrUnseenWork()
                    && !event.isSend()
                    && (code.isTransactional() || FlowTraits.isOfTransaction(event))))
        .map(Event::site)
        .collect(Collectors.toSet());
  }

  /**
   * Returns the flows not to search, with their traits. A flow that shares an effect with a
   * demanded one is searched too: a finding on that effect would otherwise cost a second run of the
   * unit.
   */
  private Map<FlowCode, Set<FlowTrait>> outsideDemand(Map<FlowCode, Set<FlowTrait>> traits) {
    Map<FlowCode, Set<FlowTrait>> outside = new HashMap<>(traits);
    outside.entrySet().removeIf(it -> demand.includes(it.getKey().flow().entry(), it.getValue()));
    if (outside.isEmpty() || flows.stream().anyMatch(code -> code.trace().isShallow())) {
      // A skipped call hides its effects. Only the listener that ran it first shows that a finding
      // there needs the second run, so it must stay unsearched.
      return outside;
    }
    Set<Site> demanded =
        flows.stream()
            .filter(code -> !outside.containsKey(code))
            .flatMap(SearchPlan::effectSites)
            .collect(Collectors.toSet());
    outside.keySet().removeIf(code -> effectSites(code).anyMatch(demanded::contains));
    return outside;
  }

  private static Stream<Site> effectSites(FlowCode code) {
    return code.events(event -> event.isWork() && !event.isSend()).map(Event::site);
  }
}
