package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.exception.Exits;
import dev.eoslint.analyzer.engine.exception.Thrown;
import dev.eoslint.analyzer.engine.spi.SkipPolicy;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.state.ValueEquivalence;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Skips calls that repeat an earlier one, where a {@link SkipPolicy} allows that. Ten listeners on
 * one data layer then interpret it once, and not once for each call path that leads there.
 *
 * <p>Every method still runs at least once for each combination of constants, classes and functions
 * that it is given. Unlike a call that a {@link CallSummary} replays, a skipped call has an unknown
 * result and is not recorded, so the model checker cannot search its execution.
 */
final class RepeatedCalls {

  /** A shorter call costs less than forgetting what it may change. */
  private static final int LONG_CALL = 40;

  /**
   * So many steps of a unit are repeated before any is skipped. If a skipped call turns out to
   * matter, the whole unit is analyzed again, and a small saving is not worth that risk.
   */
  private static final int TOLERATED_STEPS = 10_000;

  private final Budget budget;
  private final Relevance relevance;
  private final Map<Call, Run> ofUnit = new HashMap<>();
  private final Map<Call, Run> ofExecution = new HashMap<>();
  private SkipPolicy policy = SkipPolicy.NEVER;

  /** The steps that skipping would have saved in the executions that have ended. */
  private int avoidableSteps;

  /** The same, with those of the current execution. */
  private int repeatedSteps;

  /** Whether the current execution may skip; asked once, since that reads all of its events. */
  private Optional<Boolean> uneventful = Optional.empty();

  private record Call(MethodSymbol method, List<Object> inputs) {}

  private record Run(List<Thrown> thrown) {}

  RepeatedCalls(Budget budget, Relevance relevance) {
    this.budget = budget;
    this.relevance = relevance;
  }

  void follow(SkipPolicy newPolicy) {
    policy = newPolicy;
  }

  void startExecution() {
    ofExecution.clear();
    repeatedSteps = avoidableSteps;
    uneventful = Optional.empty();
  }

  /** Says that an entry point has run to its end. */
  void endExecution() {
    if ((!ofExecution.isEmpty() || repeatedSteps > avoidableSteps) && policy.isUneventful()) {
      avoidableSteps = repeatedSteps;
      ofUnit.putAll(ofExecution);
    }
  }

  /** Returns the result of {@code body}, or of {@code unknown} if the call is skipped. */
  Optional<AbstractValue> call(
      MethodSymbol method,
      AbstractValue self,
      List<AbstractValue> arguments,
      ExecutionContext at,
      Function<ExecutionContext, Optional<AbstractValue>> body,
      Supplier<AbstractValue> unknown) {
    if (!policy.allows(at.frame())
        || budget.isExact()
        || method.declaration().isConstructor()
        || method.declaration().isGenerated()
        || Relevance.holdCodeOrClient(arguments, at.state())) {
      return body.apply(at);
    }
    List<AbstractValue> inputs = new ArrayList<>(arguments);
    inputs.add(self);
    Call call =
        new Call(
            method,
            inputs.stream().map(each -> ValueEquivalence.outlineByText(each, at.state())).toList());
    Run earlier = ofUnit.getOrDefault(call, ofExecution.get(call));
    if (earlier == null) {
      return observe(call, arguments, at, body);
    } else if (repeatedSteps < TOLERATED_STEPS || !staysUneventful(at.frame())) {
      return repeat(at, body);
    }
    policy.skipped();
    AbstractValue result = unknown.get();
    earlier.thrown().forEach(exception -> at.exits().throwsFrom(exception, at.state()));
    return Optional.of(result);
  }

  private boolean staysUneventful(Frame caller) {
    uneventful = uneventful.or(() -> Optional.of(policy.staysUneventful(caller)));
    return uneventful.orElseThrow();
  }

  private Optional<AbstractValue> repeat(
      ExecutionContext at, Function<ExecutionContext, Optional<AbstractValue>> body) {
    int before = repeatedSteps;
    int start = budget.taken();
    Optional<AbstractValue> result = body.apply(at);
    // Not added to the field, or the repeated calls within this one would count twice.
    repeatedSteps = before + budget.taken() - start;
    return result;
  }

  private Optional<AbstractValue> observe(
      Call call,
      List<AbstractValue> arguments,
      ExecutionContext at,
      Function<ExecutionContext, Optional<AbstractValue>> body) {
    int start = budget.taken();
    Relevance.Mark mark = relevance.mark();
    Exits exits = at.exits().nested();
    Optional<AbstractValue> result = body.apply(at.with(exits));
    State after = at.state();
    if (budget.taken() - start >= LONG_CALL
        && after.isReachable()
        && relevance.since(mark) != Relevance.Reach.CLIENT
        && result.filter(value -> tellsNothing(value, after)).isPresent()
        && arguments.stream().noneMatch(argument -> mayBeSettings(argument, after))) {
      ofExecution.put(call, new Run(List.copyOf(exits.thrown().keySet())));
    }
    exits.passTo(at.exits());
    return result;
  }

  /** A constant can decide a branch or name a topic, and a function can be called later. */
  private static boolean tellsNothing(AbstractValue result, State state) {
    return !(result instanceof AbstractValue.Null)
        && result.text().isEmpty()
        && !mayBeSettings(result, state)
        && !Relevance.holdCodeOrClient(List.of(result), state);
  }

  /** Kafka's keys have dots, and those of a map with data rarely do. */
  private static boolean mayBeSettings(AbstractValue value, State state) {
    return state.objects(value, ConfigMap.class).stream()
        .flatMap(map -> map.entries().keySet().stream())
        .anyMatch(key -> key.contains("."));
  }
}
