package dev.eoslint.analyzer.pipeline.program;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.SkipPolicy;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.facts.Trace;
import dev.eoslint.analyzer.model.Demand;
import dev.eoslint.analyzer.model.FlowTrait;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Speeds up the analysis by letting the interpreter skip repeated calls in listeners that will
 * probably not be model checked. Such a listener only has to show its {@link FlowTraits traits}. If
 * they show that it matters after all, it is interpreted again in full.
 */
public final class ShallowListeners implements SkipPolicy {

  private final FactCollector facts;
  private final Demand demand;
  private final Set<Site> inDepth;
  private final Deferred<TraitForecast> forecast;
  private final Map<Trace, Boolean> shallow = new HashMap<>();

  /** Takes the entries of the listeners that an earlier attempt has shown to need all calls. */
  public ShallowListeners(
      FactCollector facts, JavaProject project, Demand demand, Set<Site> inDepth) {
    this.forecast =
        new Deferred<>(() -> new TraitForecast(demand, facts.flows().advisers(), project));
    this.facts = facts;
    this.demand = demand;
    this.inDepth = Set.copyOf(inDepth);
  }

  /** Returns whether a listener with skipped calls has turned out to matter after all. */
  public static boolean needsSkippedCalls(FlowCode code, Demand demand) {
    return code.trace().isShallow()
        && (callsClient(code.trace()) || matter(FlowTraits.of(code, Programs.of(code)), demand));
  }

  @Override
  public boolean allows(Frame caller) {
    return shallow.computeIfAbsent(facts.trace(), this::isShallow)
        && caller.isIn(Frame.Processing.class)
        && !caller.isIn(ScopeFact.class);
  }

  /**
   * A demand with entries is after all flows that run the code of some finding, and a skipped call
   * would hide one.
   */
  private boolean isShallow(Trace trace) {
    return demand.entries().isEmpty()
        && trace.delivery().isPresent()
        && facts.traces().stream().noneMatch(ShallowListeners::isCostlyToRepeat)
        && trace
            .listener()
            .filter(flow -> !inDepth.contains(flow.entry()))
            .filter(flow -> !matter(FlowTraits.beforeRun(flow, trace), demand))
            .isPresent();
  }

  /**
   * After a poll loop, or other code outside listeners that has spent its whole budget, a second
   * run of the unit would cost more than skipping can save.
   */
  private static boolean isCostlyToRepeat(Trace trace) {
    return trace.listener().isEmpty() && (trace.consumes() || trace.givenUp().isPresent());
  }

  @Override
  public void skipped() {
    facts.trace().markShallow();
  }

  @Override
  public boolean isUneventful() {
    Trace trace = facts.trace();
    return !callsClient(trace)
        && !matter(FlowTraits.ofCode(trace, facts.flows().advisers()), demand);
  }

  @Override
  public boolean staysUneventful(Frame caller) {
    // In an aspect, only the proxy of the listener has been entered.
    List<MethodSymbol> running = new ArrayList<>(caller.entered());
    facts
        .flows()
        .running()
        .flatMap(listener ->
            Syntax.declaredAround(listener.origin().declaration(), running.get(0).owner()))
        .ifPresent(running::add);
    List<Trace> traces = facts.traces();
    return isUneventful() && !forecast.get().matters(running, traces.subList(0, traces.size() - 1));
  }

  /** Rules that need no search still read what happens in a transaction. */
  private static boolean matter(Set<FlowTrait> traits, Demand demand) {
    return traits.contains(FlowTrait.TRANSACTION) || !Collections.disjoint(traits, demand.traits());
  }

  /** The rules on kafka-clients need no search, and follow the arguments of its calls. */
  private static boolean callsClient(Trace trace) {
    return trace.events().stream().anyMatch(event -> event.what() instanceof Event.ClientCall);
  }
}
