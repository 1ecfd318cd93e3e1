package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.exception.Exits;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.state.Witnesses;
import dev.eoslint.analyzer.ir.Expression;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Interprets {@code switch} statements and expressions: it runs each case that the selector allows
 * on a forked state, with fall-through, and joins the results.
 */
record Switches(Interpreter interpreter) {

  /** Executes the statement {@code choice}; returns whether execution can go on behind it. */
  boolean execute(Expression.Switch choice, ExecutionContext at) {
    CaseLabels labels = labels(choice, at);
    Exits inner = at.exits().nested();
    Optional<State> passing = labels.passing(at.state());
    List<State> ends = executeCases(choice, labels, passing, at.with(inner));
    ends.addAll(inner.takeBreaks(Exits.NEAREST));

    inner.passTo(at.exits());
    passing.ifPresent(ends::add);
    return at.goOn(ends);
  }

  /** Evaluates {@code choice}; returns its value when execution can go on behind it. */
  Optional<AbstractValue> evaluate(Expression.Switch choice, ExecutionContext at) {
    CaseLabels labels = labels(choice, at);
    Exits inner = at.exits().nested();
    List<State> ends = executeCases(choice, labels, Optional.empty(), at.with(inner));
    List<AbstractValue> values = List.copyOf(inner.yieldResults());
    ends.addAll(inner.yielded());
    inner.forgetYields();
    inner.passTo(at.exits());
    if (!at.goOn(ends)) {
      return Optional.empty();
    }
    CallResults.handOverChosen(at.state());
    return Optional.of(values.isEmpty() ? AbstractValue.opaque() : AbstractValue.join(values));
  }

  private CaseLabels labels(Expression.Switch choice, ExecutionContext at) {
    return CaseLabels.of(
        choice, interpreter.evaluateSelector(choice.selector(), at), interpreter, at);
  }

  /** Executes the cases that can be taken; returns the states behind those that come to an end. */
  private List<State> executeCases(
      Expression.Switch choice, CaseLabels labels, Optional<State> passing, ExecutionContext at) {
    List<State> ends = new ArrayList<>();
    Optional<State> falling = Optional.empty();
    List<Optional<State>> chosen =
        choice.cases().stream().map(each -> labels.entering(each, at.state())).toList();
    Witnesses.choose(
        Stream.concat(chosen.stream(), Stream.of(passing)).flatMap(Optional::stream).toList());
    boolean open = chosen.stream().filter(Optional::isPresent).count() > 1;
    for (int index = 0; index < chosen.size(); index++) {
      Expression.Case each = choice.cases().get(index);
      interpreter
          .recorder()
          .condition(each.site(), at.frame(), chosen.get(index).isPresent(), true);
      List<State> entering = new ArrayList<>();
      chosen.get(index).ifPresent(entering::add);
      falling.ifPresent(entering::add);
      if (entering.isEmpty()) {
        continue;
      }
      State start = State.join(entering).orElseThrow();
      Frame frame = open ? at.frame().under(choice.selector().site()) : at.frame();
      boolean ended = interpreter.statements().executeAll(each.body(), at.with(start).with(frame));
      falling = Optional.of(start).filter(state -> ended && !each.arrow());
      if (ended && each.arrow()) {
        ends.add(start);
      }
    }
    falling.ifPresent(ends::add);
    return ends;
  }
}
