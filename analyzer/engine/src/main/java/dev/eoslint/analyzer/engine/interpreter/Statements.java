package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.exception.Exits;
import dev.eoslint.analyzer.engine.query.QueryDecisions;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.Escapes;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Interprets Java statements on an abstract state, which it changes in place. Its methods return
 * whether the statement can complete normally. Loops, {@code try} and {@code switch} are delegated
 * to their own classes.
 */
record Statements(Interpreter interpreter) {

  /** Executes {@code statement}; returns whether execution can come to its end. */
  boolean execute(Statement statement, ExecutionContext at) {
    return execute(statement, at, Exits.NEAREST);
  }

  private boolean execute(Statement statement, ExecutionContext outer, String label) {
    if (!outer.state().isReachable() || !interpreter.takeStep(outer)) {
      return false;
    }
    ExecutionContext at = interpreter.around(statement, outer);
    if (statement instanceof Statement.Block block) {
      return executeAll(block.statements(), at);
    } else if (statement instanceof Statement.ExpressionStatement expression) {
      return expression(expression.expression(), at);
    } else if (statement instanceof Statement.LocalVariables locals) {
      locals.variables().forEach(variable -> declare(variable, at));
      return at.state().isReachable();
    } else if (statement instanceof Statement.If decision) {
      return decide(decision, at);
    } else if (statement instanceof Statement.Loop loop) {
      return LoopRun.execute(loop, label, interpreter, at);
    } else if (statement instanceof Statement.Try attempt) {
      return interpreter.tries().execute(attempt, at);
    } else if (statement instanceof Statement.Labeled labeled) {
      return labeled(labeled, at);
    } else if (statement instanceof Statement.Synchronized guarded) {
      interpreter.evaluate(guarded.lock(), at);
      return execute(guarded.body(), at.with(at.frame().inScope(new Frame.Lock(guarded.site()))));
    }
    return leave(statement, at);
  }

  private boolean leave(Statement statement, ExecutionContext at) {
    if (statement instanceof Statement.Return result) {
      AbstractValue value =
          result
              .value()
              .map(each -> interpreter.evaluate(each, at))
              .orElseGet(AbstractValue.Null::new);
      if (at.state().isReachable()) {
        CallResults.bindReturned(result.value(), value, at);
        at.exits().returns(at.state().fork(), value);
      }
      return false;
    } else if (statement instanceof Statement.Throw thrown) {
      AbstractValue exception = interpreter.evaluate(thrown.exception(), at);
      Escapes.share(exception, at.state());
      at.state().changeAllStatuses(Typestate::whenThrown);
      at.exits()
          .throwsFrom(
              interpreter.exceptionTypes().thrown(thrown.exception(), exception, at), at.state());
      return false;
    } else if (statement instanceof Statement.Break jump) {
      at.exits().breaks(jump.label().orElse(Exits.NEAREST), at.state().fork());
      return false;
    } else if (statement instanceof Statement.Continue jump) {
      at.exits().continues(jump.label().orElse(Exits.NEAREST), at.state().fork());
      return false;
    } else if (statement instanceof Statement.Yield yield) {
      AbstractValue value = interpreter.evaluate(yield.value(), at);
      if (at.state().isReachable()) {
        CallResults.bindChosen(yield.value(), value, at);
        at.exits().yields(at.state().fork(), value);
      }
      return false;
    } else if (statement instanceof Statement.ConstructorCall call) {
      interpreter.construction().constructorCall(call, at);
      return at.state().isReachable();
    }
    return true;
  }

  boolean executeAll(List<Statement> statements, ExecutionContext at) {
    for (Statement statement : statements) {
      Set<String> before =
          statement instanceof Statement.LocalVariables
                  || statement instanceof Statement.ExpressionStatement
              ? null
              : at.state().variableNames();
      if (!execute(statement, at)) {
        return false;
      }
      if (before != null) {
        uncoverFields(before, statement, at);
      }
    }
    return true;
  }

  /**
   * A variable that was declared inside a statement no longer hides the field of its name behind
   * it. Only that of a negated pattern stays in scope.
   */
  private static void uncoverFields(Set<String> before, Statement ended, ExecutionContext at) {
    at.state().variableNames().stream()
        .filter(name -> !before.contains(name) && at.frame().type().fieldInScope(name).isPresent())
        .filter(name ->
            TreeWalk.find(Expression.Unary.class, ended)
                .noneMatch(not ->
                    not.operand() instanceof Expression.InstanceOf test
                        && test.binding().filter(bound -> bound.name().equals(name)).isPresent()))
        .forEach(at.state()::remove);
  }

  private boolean expression(Expression expression, ExecutionContext at) {
    if (expression instanceof Expression.Switch choice) {
      return interpreter.switches().execute(choice, at);
    }
    AbstractValue result = interpreter.evaluate(expression, at);
    if (expression instanceof Expression.Call call && at.state().isReachable()) {
      at.state().discard(result);
      interpreter.semantics().resultDropped(result, call.site(), at.state(), at.frame());
    }
    return at.state().isReachable();
  }

  private void declare(Variable variable, ExecutionContext at) {
    AbstractValue value =
        variable
            .initialiser()
            .map(initial -> interpreter.evaluate(initial, at))
            .orElseGet(AbstractValue.Null::new);
    at.state().assign(variable.name(), interpreter.typed(value, variable.type(), at));
    variable
        .initialiser()
        .filter(
            initial -> initial instanceof Expression.Call || initial instanceof Expression.Creation)
        .ifPresent(initial -> beginSettings(value, variable.site(), at.state()));
    variable.initialiser().ifPresent(initial -> CallResults.bindDeclared(variable, initial, at));
    if (isOpenTest(variable, value)
        && variable
            .initialiser()
            .filter(test -> interpreter.exceptionTypes().isLookedAt(test, at))
            .isPresent()) {
      // As if the test of the exception stood in the condition that reads the variable.
      at.state().changeAllStatuses(Typestate::whenPerhapsToldApart);
    }
  }

  private static boolean isOpenTest(Variable variable, AbstractValue value) {
    return variable.type().simpleName().equalsIgnoreCase("boolean")
        && !value.isKnown(true)
        && !value.isKnown(false);
  }

  /** Settings that a variable of its own holds are filled from there on. */
  private static void beginSettings(AbstractValue value, Site site, State state) {
    if (value instanceof AbstractValue.Reference map) {
      state
          .object(map, ConfigMap.class)
          .ifPresent(settings -> state.update(map.id(), settings.beginningAt(site)));
    }
  }

  private boolean decide(Statement.If decision, ExecutionContext at) {
    Branching.Ways ways =
        interpreter.branching().split(decision.condition(), at.with(at.state().fork()));
    ExecutionContext branches =
        ways.isOpen() ? at.with(at.frame().under(decision.condition().site())) : at;
    List<State> ends = new ArrayList<>();
    Optional<State> holds = State.join(ways.whenTrue());
    Optional<State> fails = State.join(ways.whenFalse());
    Site site = decision.condition().site();
    if (ways.isOpen()) {
      interpreter.thresholds().note(decision, at.frame().type());
      holds.ifPresent(state -> QueryDecisions.note(site, ways.value(), true, state));
      fails.ifPresent(state -> QueryDecisions.note(site, ways.value(), false, state));
    }
    holds.filter(state -> execute(decision.whenTrue(), branches.with(state))).ifPresent(ends::add);
    fails
        .filter(state ->
            decision.whenFalse().map(branch -> execute(branch, branches.with(state))).orElse(true))
        .ifPresent(ends::add);
    if (!at.goOn(ends)) {
      at.state().markUnreachable();
      return false;
    }
    return true;
  }

  private boolean labeled(Statement.Labeled labeled, ExecutionContext at) {
    Exits inner = at.exits().nested();
    boolean ends = execute(labeled.body(), at.with(inner), labeled.label());
    List<State> states = new ArrayList<>(inner.takeBreaks(labeled.label()));
    inner.passTo(at.exits());
    if (ends) {
      states.add(at.state().fork());
    }
    return at.goOn(states);
  }
}
