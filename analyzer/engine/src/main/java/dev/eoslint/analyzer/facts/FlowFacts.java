package dev.eoslint.analyzer.facts;

import dev.eoslint.analyzer.model.Action;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.Flow;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Collects the flows that dialects state. */
public final class FlowFacts {
  private final Map<Site, Map<List<CallStep>, Set<IdempotencyEvidence>>> guards = new HashMap<>();

  private final List<FlowFact> flows = new ArrayList<>();
  private final Set<String> lacking = new HashSet<>();

  private final Set<FlowFact> listeners = new HashSet<>();

  private final Set<Site> tooShallow = new HashSet<>();
  private final List<Adviser> advisers = new ArrayList<>();

  private final Supplier<Trace> current;

  FlowFacts(Supplier<Trace> current) {
    this.current = current;
  }

  /**
   * Says that a pipeline hands its records to, or is given data by, a class that is not in the
   * sources.
   */
  public void lacks(String qualifiedName) {
    lacking.add(qualifiedName);
  }

  public Set<String> lacking() {
    return Set.copyOf(lacking);
  }

  /** Returns whether {@link #listener} made {@code flow}. */
  public boolean ownsExecution(FlowFact flow) {
    return listeners.contains(flow);
  }

  /**
   * States that the current execution is the call of a listener, so that all code until the next
   * execution belongs to it.
   *
   * @param entry the annotation, or whatever else makes the method a listener
   * @param framework what people call the framework
   */
  public FlowFact listener(Site entry, MethodSymbol method, String framework) {
    return listener(entry, origin(Flow.Kind.LISTENER, framework, method));
  }

  /** As above, for a listener that its method alone does not name. */
  public FlowFact listener(Site entry, Flow.Origin origin) {
    FlowFact flow = add(entry, origin);
    current.get().belongsTo(flow);
    listeners.add(flow);
    return flow;
  }

  /** States a flow that has no listener method, such as a job or a connector. */
  public FlowFact add(Site entry, Flow.Origin origin) {
    FlowFact flow = new FlowFact(entry, origin);
    flows.add(flow);
    return flow;
  }

  /** Returns the origin of a flow that {@code method} runs or builds. */
  public static Flow.Origin origin(Flow.Kind kind, String framework, MethodSymbol method) {
    return new Flow.Origin(
        kind,
        framework,
        method.owner().qualifiedName() + "." + method.declaration().name(),
        method.displayName(),
        method.declaration().site());
  }

  /** Returns the gap of a flow whose entry point the engine did not follow to its end. */
  public static Grounds givenUp(MethodSymbol root) {
    return Grounds.open(
        Grounds.GapKind.ANALYSIS_LIMIT,
        Grounds.Doubt.LOSS_AND_DUPLICATE,
        root.declaration().nameSite(),
        "The code that '%s' leads to was not followed to its end.".formatted(root.displayName()),
        "Review its failure paths yourself.");
  }

  /** Returns the listener whose call the current execution is. */
  public Optional<FlowFact> running() {
    return current.get().listener();
  }

  /** Says that the unit must be analyzed again, without skipping a call of {@code listener}. */
  public void markTooShallow(FlowFact listener) {
    tooShallow.add(listener.entry());
  }

  /** Returns the entries of such listeners. */
  public Set<Site> tooShallow() {
    return Set.copyOf(tooShallow);
  }

  /** Takes back a flow that has turned out not to be a pipeline of its own. */
  public void withdraw(FlowFact flow) {
    flows.remove(flow);
  }

  public List<FlowFact> all() {
    return List.copyOf(flows);
  }

  /** Says what the search has shown to stop a repetition of {@code effect}, or to let one pass. */
  public void guards(Site effect, List<CallStep> path, IdempotencyEvidence guard) {
    guards
        .computeIfAbsent(effect, site -> new LinkedHashMap<>())
        .computeIfAbsent(path, first -> new LinkedHashSet<>())
        .add(guard);
  }

  /** Returns {@code effect} with what the search has shown of its guards. */
  public Effect withGuard(Effect effect) {
    // The path of a pipeline's action starts at its loop, not at the entry point.
    return guards.getOrDefault(effect.site(), Map.of()).entrySet().stream()
        .filter(each -> endsWith(each.getKey(), effect.path()))
        .findFirst()
        .map(shown ->
            Stream.concat(
                    effect.evidence().stream()
                        .filter(each ->
                            (each.accepted() && !isRefuted(each, shown.getValue()))
                                || each.kind() == IdempotencyEvidence.Kind.QUEUED_DELETE
                                || each.kind() == IdempotencyEvidence.Kind.MISSING_ROW),
                    shown.getValue().stream())
                .distinct()
                .toList())
        .filter(evidence ->
            evidence.stream()
                .anyMatch(each ->
                    each.accepted()
                        || each.kind() == IdempotencyEvidence.Kind.BLOCKED_WORK
                        || each.kind() == IdempotencyEvidence.Kind.REFUTED_CHECK))
        .map(evidence -> Actions.copy(effect, evidence, effect.path(), fails(effect, evidence)))
        .orElse(effect);
  }

  private static boolean isRefuted(IdempotencyEvidence guard, Set<IdempotencyEvidence> shown) {
    return shown.stream()
        .anyMatch(each ->
            each.kind() == IdempotencyEvidence.Kind.REFUTED_CHECK
                && each.site().equals(guard.site()));
  }

  /** The pipeline can show that a handler does not end the failure, or that a guard avoids it. */
  private static boolean fails(Effect effect, List<IdempotencyEvidence> shown) {
    return shown.stream().anyMatch(each -> each.kind() == IdempotencyEvidence.Kind.FUTILE_HANDLER)
        || (effect.failsOnRetry()
            && shown.stream()
                .filter(IdempotencyEvidence::accepted)
                .allMatch(guard -> effect.site().contains(guard.site())));
  }

  private static boolean endsWith(List<CallStep> path, List<CallStep> end) {
    return path.size() >= end.size()
        && path.subList(path.size() - end.size(), path.size()).equals(end);
  }

  public List<Action> withGuards(List<Action> actions) {
    return actions.stream()
        .map(action -> action instanceof Effect effect ? withGuard(effect) : action)
        .toList();
  }

  public void adviseWith(Adviser adviser) {
    advisers.add(adviser);
  }

  public List<Adviser> advisers() {
    return List.copyOf(advisers);
  }
}
