package dev.eoslint.analyzer.pipeline;

import dev.eoslint.analyzer.checker.Result;
import dev.eoslint.analyzer.dialect.aop.ClientFallbacks;
import dev.eoslint.analyzer.dialect.aop.RetryProxies;
import dev.eoslint.analyzer.dialect.effect.catalogue.Catalogue;
import dev.eoslint.analyzer.dialect.effect.catalogue.HarmlessLibraries;
import dev.eoslint.analyzer.dialect.spi.ClassPathHint;
import dev.eoslint.analyzer.dialect.spi.Dialect;
import dev.eoslint.analyzer.dialect.spi.DialectSession;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spi.Triggers;
import dev.eoslint.analyzer.engine.spi.FrameworkModel;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.facts.BufferingSend;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.facts.FlowFacts;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Suspect;
import dev.eoslint.analyzer.pipeline.call.Attachments;
import dev.eoslint.analyzer.pipeline.call.CallDefaults;
import dev.eoslint.analyzer.pipeline.call.CallRoles;
import dev.eoslint.analyzer.pipeline.call.ClientCalls;
import dev.eoslint.analyzer.pipeline.call.CommandEffects;
import dev.eoslint.analyzer.pipeline.call.Commands;
import dev.eoslint.analyzer.pipeline.call.FlowSemantics;
import dev.eoslint.analyzer.pipeline.call.UnseenCalls;
import dev.eoslint.analyzer.pipeline.decision.Decision;
import dev.eoslint.analyzer.pipeline.evidence.BlindSpots;
import dev.eoslint.analyzer.pipeline.evidence.DeadBranches;
import dev.eoslint.analyzer.pipeline.evidence.Effects;
import dev.eoslint.analyzer.pipeline.evidence.LoopEvidence;
import dev.eoslint.analyzer.pipeline.evidence.MemoryState;
import dev.eoslint.analyzer.pipeline.evidence.Outputs;
import dev.eoslint.analyzer.pipeline.evidence.UnsavedChanges;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.pipeline.program.Ownership;
import dev.eoslint.analyzer.pipeline.program.Programs;
import dev.eoslint.analyzer.pipeline.search.Hazards;
import dev.eoslint.analyzer.pipeline.search.PreparedSearch;
import dev.eoslint.analyzer.pipeline.search.Search;
import dev.eoslint.analyzer.pipeline.search.SearchGrounds;
import dev.eoslint.analyzer.pipeline.suspect.ShareLoops;
import dev.eoslint.analyzer.pipeline.suspect.Suspects;
import dev.eoslint.analyzer.pipeline.suspect.TrustedResults;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.source.Workers;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Completes the flows with what their code does. It concludes after all other dialects. */
public final class FlowDialect implements Dialect {

  private final Supplier<Catalogue> catalogue;
  private final Deferred<HarmlessLibraries> harmless = new Deferred<>(HarmlessLibraries::load);
  private final Deferred<HarmlessLibraries> annotations =
      new Deferred<>(HarmlessLibraries::annotations);

  /** Takes the table of library calls, whose types count as understood. */
  public FlowDialect(Supplier<Catalogue> catalogue) {
    this.catalogue = catalogue;
  }

  /** A promise is checked wherever it stands. */
  @Override
  public Triggers triggers() {
    return new Triggers(
        /* configuration= */ List.of(),
        /* source= */ List.of("eoslint:guarantee"),
        /* clients= */ List.of(),
        /* hints= */ List.of());
  }

  @Override
  public DialectSession open(ModuleContext module) {
    FactCollector facts = module.facts();

    CallDefaults defaults = new CallDefaults(harmless.get(), catalogue.get());
    ClientFallbacks fallbacks = new ClientFallbacks(module);
    Commands commands = new Commands(defaults, facts);
    CommandEffects effects = new CommandEffects(commands);
    FlowSemantics semantics =
        new FlowSemantics(
            facts,
            new CallRoles(facts, fallbacks),
            new ClientCalls(facts),
            new UnseenCalls(defaults),
            commands);
    RetryProxies retries = new RetryProxies(facts);
    facts.flows().adviseWith(retries);
    Attachments attachments =
        new Attachments(module.project(), facts, annotations.get(), harmless.get());
    return new DialectSession() {
      @Override
      public List<LibrarySemantics> semantics() {
        return List.of(semantics, retries, attachments, effects);
      }

      @Override
      public List<FrameworkModel> frameworks() {
        return List.of(attachments, semantics, retries, fallbacks);
      }

      @Override
      public void conclude() {
        FlowDialect.finish(facts, defaults, new ClassPathHint(module));
      }
    };
  }

  private static void finish(FactCollector facts, CallDefaults defaults, ClassPathHint hint) {
    Ownership ownership = new Ownership(facts);
    List<FlowCode> flows =
        facts.traces().stream().flatMap(each -> ownership.divide(each).stream()).toList();
    Hazards hazards = new Hazards(facts.hazards());
    List<PreparedSearch> searches = new ArrayList<>();
    for (FlowCode code : flows) {
      code.reached().forEach(code.flow()::reaches);
      code.trace().givenUp().map(FlowFacts::givenUp).ifPresent(code.flow()::note);
      guarded(code, facts, () -> searches.add(PreparedSearch.of(code, Programs.of(code))));
    }
    List<Supplier<List<Result>>> results = Workers.map(searches, 1, FlowDialect::outcomeOf);
    for (int index = 0; index < searches.size(); index++) {
      PreparedSearch search = searches.get(index);
      Supplier<List<Result>> result = results.get(index);
      guarded(
          search.code(),
          facts,
          () ->
              complete(
                  search,
                  flows,
                  Search.of(search, result.get(), hazards),
                  hazards,
                  facts,
                  defaults,
                  hint));
    }
    ownership.addUnstatedPipelines();
    facts
        .seen(BufferingSend.class)
        .forEach(send -> TrustedResults.of(send).ifPresent(facts::addHazard));
    facts
        .traces()
        .forEach(trace -> ShareLoops.hazardsOf(trace, defaults).forEach(facts::addHazard));
    List<FlowFact> all = facts.flows().all();
    for (FlowFact queueing : all.stream().filter(FlowDialect::fillsQueue).toList()) {
      // The code that gets records from a queue only looked like the handler of another consumer.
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
  private static Supplier<List<Result>> outcomeOf(PreparedSearch search) {
    try {
      List<Result> results = search.run();
      return () -> results;
    } catch (RuntimeException fault) {
      return () -> {
        throw fault;
      };
    }
  }

  /** A fault in one flow leaves the other flows and the findings of the unit as they are. */
  private static void guarded(FlowCode code, FactCollector facts, Runnable step) {
    try {
      step.run();
    } catch (RuntimeException fault) {
      facts.addGap(
          new CoverageGap(
              code.flow().entry(),
              CoverageGap.Kind.INTERNAL_ERROR,
              "The guarantee of this pipeline was not worked out because of %s.".formatted(fault),
              "Review it yourself until eoslint is fixed."));
    }
  }

  private static void complete(
      PreparedSearch prepared,
      List<FlowCode> flows,
      Search search,
      Hazards hazards,
      FactCollector facts,
      CallDefaults defaults,
      ClassPathHint hint) {
    FlowCode code = prepared.code();
    FlowFact flow = code.flow();
    new Decision(code, search, facts, flows).decide(Suspects.of(code, prepared.plans(), defaults));
    code.trace().guesses().forEach(flow::guessed);
    DeadBranches.of(prepared, flows, defaults).forEach(flow::skips);
    new Outputs(code, search).find().forEach(flow::add);
    new Effects(code, search, facts.flows()).addTo(flow);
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
    flow.note(search.grounds().ofWhole());
    search.pipeline().map(SearchGrounds::ofUncommitted).ifPresent(flow::note);
  }
}
