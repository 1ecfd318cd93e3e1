package dev.eoslint.analyzer.pipeline;

import dev.eoslint.analyzer.checker.Result;
import dev.eoslint.analyzer.dialect.effect.call.StoreSetup;
import dev.eoslint.analyzer.dialect.spi.ClassPathHint;
import dev.eoslint.analyzer.facts.BufferingSend;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.facts.FlowFacts;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Demand;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.FlowTrait;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Suspect;
import dev.eoslint.analyzer.pipeline.call.CallDefaults;
import dev.eoslint.analyzer.pipeline.decision.Decision;
import dev.eoslint.analyzer.pipeline.evidence.AttachedWork;
import dev.eoslint.analyzer.pipeline.evidence.BlindSpots;
import dev.eoslint.analyzer.pipeline.evidence.DeadBranches;
import dev.eoslint.analyzer.pipeline.evidence.Effects;
import dev.eoslint.analyzer.pipeline.evidence.LoopEvidence;
import dev.eoslint.analyzer.pipeline.evidence.MemoryState;
import dev.eoslint.analyzer.pipeline.evidence.Outputs;
import dev.eoslint.analyzer.pipeline.evidence.SenderCalls;
import dev.eoslint.analyzer.pipeline.evidence.UnsavedChanges;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.program.FlowTraits;
import dev.eoslint.analyzer.pipeline.program.Ownership;
import dev.eoslint.analyzer.pipeline.program.Programs;
import dev.eoslint.analyzer.pipeline.program.ShallowListeners;
import dev.eoslint.analyzer.pipeline.search.HazardGrounds;
import dev.eoslint.analyzer.pipeline.search.PreparedSearch;
import dev.eoslint.analyzer.pipeline.search.Search;
import dev.eoslint.analyzer.pipeline.search.SearchGrounds;
import dev.eoslint.analyzer.pipeline.suspect.ShareLoops;
import dev.eoslint.analyzer.pipeline.suspect.Suspects;
import dev.eoslint.analyzer.pipeline.suspect.TrustedResults;
import dev.eoslint.analyzer.source.Progress;
import dev.eoslint.analyzer.source.RunCancelled;
import dev.eoslint.analyzer.source.Workers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the delivery analysis for all pipelines ("flows") of one analysis unit. It divides the
 * interpreter's recorded events among them, runs the model checker and the suspect pass, decides
 * which losses to report, and collects the evidence for each pipeline's verdict on its delivery
 * guarantee.
 */
record FlowAnalysis(
    FactCollector facts,
    CallDefaults defaults,
    ClassPathHint hint,
    StoreSetup stores,
    Demand demand,
    Progress progress) {

  void run() {
    Ownership ownership = new Ownership(facts);
    List<FlowCode> flows =
        facts.traces().stream().flatMap(each -> ownership.divide(each).stream()).toList();
    for (FlowCode code : flows) {
      if (ShallowListeners.needsSkippedCalls(code, demand)) {
        code.trace().listener().ifPresent(facts.flows()::markTooShallow);
      }
    }
    if (!facts.flows().tooShallow().isEmpty()) {
      return;
    }
    search(flows);
    ownership.addUnstatedPipelines();
    facts
        .seen(BufferingSend.class)
        .forEach(send -> TrustedResults.of(send).ifPresent(facts::addHazard));
    facts.traces().forEach(it -> ShareLoops.hazardsOf(it, defaults).forEach(facts::addHazard));
    withdrawQueueReaders();
  }

  /**
   * Only the searches run in parallel, since the steps before and after them use the symbols and
   * facts of the unit.
   */
  private void search(List<FlowCode> flows) {
    HazardGrounds hazards = new HazardGrounds(facts.hazards());
    Map<FlowCode, Set<FlowTrait>> skipped = outsideDemand(flows);
    List<PreparedSearch> searches = new ArrayList<>();
    for (FlowCode code : flows) {
      code.reached().forEach(code.flow()::reaches);
      code.trace().givenUp().map(FlowFacts::givenUp).ifPresent(code.flow()::note);
      guarded(code, () -> searches.add(prepare(code, skipped)));
    }
    List<Supplier<List<Result>>> results = Workers.map(searches, 1, this::outcomeOf);
    for (int index = 0; index < searches.size(); index++) {
      PreparedSearch search = searches.get(index);
      Supplier<List<Result>> result = results.get(index);
      guarded(search.code(), () -> complete(search, flows, result.get(), hazards));
    }
  }

  /**
   * Returns the flows not to search, with their traits. A flow that shares an effect with a
   * demanded one is searched too: a finding on that effect would otherwise cost a second run of the
   * unit.
   */
  private Map<FlowCode, Set<FlowTrait>> outsideDemand(List<FlowCode> flows) {
    if (demand.equals(Demand.EVERYTHING)) {
      return Map.of();
    }
    Map<FlowCode, Set<FlowTrait>> outside = new HashMap<>();
    flows.forEach(
        code -> guarded(code, () -> outside.put(code, FlowTraits.of(code, Programs.of(code)))));
    outside.entrySet().removeIf(it -> demand.includes(it.getKey().flow().entry(), it.getValue()));
    if (flows.stream().anyMatch(code -> code.trace().isShallow())) {
      // A skipped call hides its effects. Only the listener that ran it first shows that a finding
      // there needs the second run, so it must stay unsearched.
      return outside;
    }
    Set<Site> demanded =
        flows.stream()
            .filter(code -> !outside.containsKey(code))
            .flatMap(FlowAnalysis::effectSites)
            .collect(Collectors.toSet());
    outside.keySet().removeIf(code -> effectSites(code).anyMatch(demanded::contains));
    return outside;
  }

  private static Stream<Site> effectSites(FlowCode code) {
    return code.events(event -> event.isWork() && !event.isSend()).map(Event::site);
  }

  private static PreparedSearch prepare(FlowCode code, Map<FlowCode, Set<FlowTrait>> skipped) {
    Set<FlowTrait> traits = skipped.get(code);
    if (traits == null) {
      return PreparedSearch.of(code, Programs.of(code));
    }
    code.flow().markNotSearched(traits);
    return PreparedSearch.skipped(code);
  }

  /**
   * Code that takes records from the queue of a pipeline looks like the handler of another
   * consumer, but is no pipeline itself.
   */
  private void withdrawQueueReaders() {
    List<FlowFact> all = facts.flows().all();
    for (FlowFact queueing : all.stream().filter(FlowAnalysis::fillsQueue).toList()) {
      List<Site> drain = queueing.review().code();
      all.stream()
          .filter(it -> it.origin().framework().equals("unknown") && !fillsQueue(it))
          .filter(it -> it.effects().isEmpty() && it.outputs().isEmpty())
          .filter(it -> drain.contains(it.origin().declaration()))
          .forEach(facts.flows()::withdraw);
    }
  }

  private static boolean fillsQueue(FlowFact flow) {
    return flow.review().suspects().stream().anyMatch(it -> it.kind() == Suspect.Kind.QUEUE);
  }

  /** Runs a search. Its fault is thrown only when the result is read, on the thread of the unit. */
  private Supplier<List<Result>> outcomeOf(PreparedSearch search) {
    try {
      List<Result> results = search.run(progress);
      return () -> results;
    } catch (RuntimeException fault) {
      return () -> {
        throw fault;
      };
    }
  }

  /** A fault in one flow leaves the other flows and the findings of the unit as they are. */
  private void guarded(FlowCode code, Runnable step) {
    progress.checkCancelled();
    try {
      step.run();
    } catch (RunCancelled cancelled) {
      throw cancelled;
    } catch (RuntimeException fault) {
      facts.addGap(
          new CoverageGap(
              code.flow().entry(),
              CoverageGap.Kind.INTERNAL_ERROR,
              "The guarantee of this pipeline was not worked out because of %s.".formatted(fault),
              "Review it yourself until eoslint is fixed."));
    }
  }

  private void complete(
      PreparedSearch prepared, List<FlowCode> flows, List<Result> results, HazardGrounds hazards) {
    Search search = Search.of(prepared, results, hazards, progress);
    FlowCode code = prepared.code();
    FlowFact flow = code.flow();
    if (!prepared.skipped()) {
      new Decision(code, search, facts, flows)
          .decide(Suspects.of(code, prepared.plans(), defaults));
      code.trace().guesses().forEach(flow::guessed);
      DeadBranches.of(prepared, flows, defaults).forEach(flow::skips);
    }
    new Outputs(code, search).find().forEach(flow::add);
    new Effects(code, search, facts.flows(), stores).addTo(flow);
    new UnsavedChanges(code, facts).addTo(flow);
    if (code.loop().isPresent()) {
      new LoopEvidence(code, code.loop().get(), search, facts).addTo(flow);
    }
    if (flow.origin().kind() != Flow.Kind.PRODUCER) {
      new BlindSpots(code, search, facts.flows(), hint).addTo(flow);
      flow.note(new MemoryState(code).find());

      flow.note(hazards.ofWhole(code));
    }
    BlindSpots.addAttached(code);
    new AttachedWork(code, facts).record();
    new SenderCalls(code, facts).record();
    flow.note(search.grounds().ofWhole());
    search.pipeline().map(SearchGrounds::ofUncommitted).ifPresent(flow::note);
  }
}
