package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.AbstractValue.Opaque;
import dev.eoslint.analyzer.engine.exception.Exits;
import dev.eoslint.analyzer.engine.spi.CompositeSemantics;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.spi.FlowTracker;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.model.CommonPart;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Calls the {@link FlowTracker} hooks of the library models on field accesses, arithmetic,
 * comparisons and unknown calls. Trackers use them to attach data flow labels to values, as in
 * taint tracking.
 */
final class FlowTracking {

  private static final Set<String> ARITHMETIC =
      Set.of("+", "-", "*", "/", "+=", "-=", "*=", "/=", "++", "--");

  private final Interpreter interpreter;
  private final List<FlowTracker> trackers;

  FlowTracking(Interpreter interpreter, List<LibrarySemantics> semantics) {
    this.interpreter = interpreter;
    this.trackers = new CompositeSemantics(semantics).trackers();
  }

  AbstractValue read(AbstractValue owner, String field, AbstractValue value, State state) {
    return owner instanceof Opaque opaque && !opaque.sources().isEmpty()
        ? labelled(value, tracker -> tracker.fieldRead(opaque, field, state))
        : value;
  }

  AbstractValue unknownRead(TypeSymbol.FieldSymbol field, AbstractValue value, State state) {
    Engine engine = new CallEngine(interpreter, Exits.uncaught());
    return labelled(value, tracker -> tracker.unknownRead(field, engine, state));
  }

  AbstractValue unknownResult(Invocation call, AbstractValue unlabelled) {
    AbstractValue result = unlabelled;
    for (FlowTracker tracker : trackers) {
      result = tracker.unknownResult(call, result);
    }
    return result;
  }

  AbstractValue modelledResult(Invocation call, AbstractValue unlabelled) {
    AbstractValue result = unlabelled;
    for (FlowTracker tracker : trackers) {
      result = tracker.modelledResult(call, result);
    }
    return result;
  }

  /** Returns what is read from a field that all code only steps. */
  AbstractValue counter(TypeSymbol.FieldSymbol field, AbstractValue value, ExecutionContext at) {
    return labelled(
        new AbstractValue.Scalar(CommonPart.COUNTER.value(), value.sources()),
        tracker -> tracker.counterRead(field, at.state(), at.frame()));
  }

  AbstractValue computed(String operator, AbstractValue result, State state) {
    return ARITHMETIC.contains(operator) && !result.sources().isEmpty()
        ? labelled(result, tracker -> tracker.computed(result, state))
        : result;
  }

  Optional<AbstractValue> compared(
      String operator, AbstractValue left, AbstractValue right, State state) {
    if (!(operator.equals("==") || operator.equals("!="))
        || (left.sources().isEmpty() && right.sources().isEmpty())) {
      return Optional.empty();
    }
    return trackers.stream()
        .flatMap(tracker -> tracker.compared(left, right, state).stream())
        .findFirst()
        .map(equal -> equal.saying(operator.equals("!=")));
  }

  void written(
      AbstractValue owner, String field, AbstractValue value, Site site, ExecutionContext at) {
    for (AbstractValue each : owner.alternatives()) {
      if (each instanceof Opaque opaque && !opaque.sources().isEmpty()) {
        Invocation assignment = asCall(each, field, value, site, at);
        trackers.forEach(tracker -> tracker.fieldWritten(assignment));
      }
    }
  }

  void elementWritten(AbstractValue array, AbstractValue value, Site site, ExecutionContext at) {
    Invocation assignment = asCall(array, "set", value, site, at);
    trackers.forEach(tracker -> tracker.elementWritten(assignment));
  }

  private Invocation asCall(
      AbstractValue owner, String name, AbstractValue value, Site site, ExecutionContext at) {
    return new Invocation(
        site,
        owner.typeIfOpaque(),
        Optional.of(owner),
        name,
        List.of(value),
        at.state(),
        at.frame(),
        new CallEngine(interpreter, at.exits()));
  }

  private AbstractValue labelled(AbstractValue value, Function<FlowTracker, Set<Integer>> labels) {
    AbstractValue result = value;
    for (FlowTracker tracker : trackers) {
      result = result.withSources(labels.apply(tracker));
    }
    return result;
  }
}
