package dev.eoslint.analyzer.pipeline;

import dev.eoslint.analyzer.checker.Result;
import dev.eoslint.analyzer.dialect.effect.call.StoreSetup;
import dev.eoslint.analyzer.dialect.spi.ClassPathHint;
import dev.eoslint.analyzer.facts.BufferingSend;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.facts.FlowFacts;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Demand;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.FlowTrait;
import dev.eoslint.analyzer.model.Grounds;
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
import dev.eoslint.analyzer.pipeline.inbox.InboxDoubts;
import dev.eoslint.analyzer.pipeline.inbox.InboxIds;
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
    Map<FlowCode, Set<FlowTrait>> traits = new HashMap<>();
    if (!demand.equals(Demand.EVERYTHING)) {
      flows.forEach(
          code -> guarded(code, () -> traits.put(code, FlowTraits.of(code, Programs.of(code)))));
    }
    SearchPlan plan = new SearchPlan(demand, flows, traits);
    List<PreparedSearch> searches = new ArrayList<>();
    for (FlowCode code : flows) {
      code.reached().forEach(code.flow()::reaches);
      code.trace().givenUp().map(FlowFacts::givenUp).ifPresent(code.flow()::note);
      guarded(code, () -> searches.add(plan.prepare(code)));
    }
    List<Supplier<Outcome>> outcomes = Workers.map(searches, 1, this::outcomeOf);
    List<PreparedSearch> made = new ArrayList<>();
    for (int index = 0; index < searches.size(); index++) {
      FlowCode code = searches.get(index).code();
      Supplier<Outcome> pending = outcomes.get(index);
      guarded(
          code,
          () -> {
            Outcome outcome = pending.get();
            if (outcome.search().isSkipped()) {
              plan.markNotSearched(code);
            } else {
              made.add(outcome.search());
            }
            complete(outcome.search(), flows, outcome.results(), hazards);
          });
    }
    listDeadBranches(made, flows);
  }

  /** A search as it was run, and the result for each of its programs. */
  private record Outcome(PreparedSearch search, List<Result> results) {}

  /**
   * Lists the dead branches of the searched flows. A run that asks for less shows them only as the
   * assumptions of a guarantee, so it leaves out the pipelines that cannot get one.
   */
  private void listDeadBranches(List<PreparedSearch> searches, List<FlowCode> flows) {
    Set<Site> wanted =
        flows.stream()
            .map(FlowCode::flow)
            .filter(flow -> demand.equals(Demand.EVERYTHING) || !isUndecided(flow))
            .map(FlowFact::entry)
            .collect(Collectors.toSet());
    for (PreparedSearch search : searches) {
      FlowFact flow = search.code().flow();
      if (wanted.contains(flow.entry())) {
        guarded(search.code(), () -> DeadBranches.of(search, flows, defaults).forEach(flow::skips));
      }
    }
  }

  private static boolean isUndecided(FlowFact flow) {
    return flow.grounds().gaps().stream()
        .anyMatch(gap -> gap.doubt() == Grounds.Doubt.LOSS_AND_DUPLICATE);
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
  private Supplier<Outcome> outcomeOf(PreparedSearch search) {
    Progress.Activity activity = begin(search.code());
    try {
      PreparedSearch needed = search.screened(progress);
      Outcome outcome = new Outcome(needed, needed.run(progress));
      return () -> outcome;
    } catch (RuntimeException fault) {
      return () -> {
        throw fault;
      };
    } finally {
      activity.end();
    }
  }

  private Progress.Activity begin(FlowCode code) {
    return progress.begin(code.flow().origin().name(), code.flow().entry());
  }

  /** A fault in one flow leaves the other flows and the findings of the unit as they are. */
  private void guarded(FlowCode code, Runnable step) {
    progress.checkCancelled();
    Progress.Activity activity = begin(code);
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
    } finally {
      activity.end();
    }
  }

  private void complete(
      PreparedSearch prepared, List<FlowCode> flows, List<Result> results, HazardGrounds hazards) {
    Search search = Search.of(prepared, results, hazards, progress);
    FlowCode code = prepared.code();
    FlowFact flow = code.flow();
    if (!prepared.isSkipped()) {
      new Decision(code, search, facts, flows)
          .decide(Suspects.of(code, prepared.plans(), defaults));
      code.trace().guesses().forEach(flow::guessed);
    }
    new Outputs(code, search).find().forEach(flow::add);
    new Effects(code, search, facts.flows(), stores).addTo(flow);
    new UnsavedChanges(code, facts).addTo(flow);
    if (!code.onlyProduces()) {
      new InboxDoubts(code, stores).addTo(flow);
    }
    if (code.loop().isPresent()) {
      new LoopEvidence(code, code.loop().get(), search, facts).addTo(flow);
    }
    if (flow.origin().kind() != Flow.Kind.PRODUCER) {
      new BlindSpots(code, search, facts.flows(), hint).addTo(flow);
      flow.note(new MemoryState(code).find());

      new InboxIds(code, search, flows).addTo(facts);
      flow.note(hazards.ofWhole(code));
    }
    BlindSpots.addAttached(code);
    new AttachedWork(code, facts).record();
    new SenderCalls(code, facts).record();
    flow.note(search.grounds().ofWhole());
    search.pipeline().map(SearchGrounds::ofUncommitted).ifPresent(flow::note);
  }
}
