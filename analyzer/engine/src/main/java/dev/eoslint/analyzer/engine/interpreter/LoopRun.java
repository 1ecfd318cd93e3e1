package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.dispatch.EvaluatedCall;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.exception.Exits;
import dev.eoslint.analyzer.engine.query.ChangedVariables;
import dev.eoslint.analyzer.engine.query.ConditionInputs;
import dev.eoslint.analyzer.engine.query.ExitFlags;
import dev.eoslint.analyzer.engine.query.LoopVariables;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.Sequences;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.state.Widening;
import dev.eoslint.analyzer.engine.state.Witnesses;
import dev.eoslint.analyzer.engine.witness.Condition;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Interprets one loop statement, and joins the states in which it can be left. Unless {@link
 * ExactLoop} can unroll the loop, it normally runs the body twice and then widens the values that
 * still change.
 */
final class LoopRun {

  /** Enough for what one round opens to meet the next round; what is left then stays unknown. */
  private static final int ROUNDS = 2;

  private final Interpreter interpreter;
  private final Statement.Loop loop;
  private final LoopVariables variables;
  private final AbstractValue elements;

  /** Those elements that are told apart, for which there is a round each. */
  private final List<AbstractValue> apart;

  private final ExecutionContext round;

  /** The local variables that live longer than a round. */
  private final Set<String> around;

  private final List<State> leaving = new ArrayList<>();
  private boolean leftByJumpsOnly;
  private State lastStart;

  LoopRun(
      Interpreter interpreter,
      Statement.Loop loop,
      AbstractValue elements,
      ExecutionContext round) {
    this.interpreter = interpreter;
    this.loop = loop;
    this.variables = new LoopVariables(loop, round.frame().type());
    this.elements = elements;
    this.apart =
        isOverClasses(loop)
            ? Sequences.fixed(elements, round.state())
            : Sequences.apart(elements, round.state());
    this.round = round;
    this.lastStart = round.state();
    this.around = round.state().variableNames();
  }

  /**
   * Executes {@code loop}; returns whether execution can go on behind it.
   *
   * @param label the label of the loop, {@link Exits#NEAREST} if it has none
   */
  static boolean execute(
      Statement.Loop loop, String label, Interpreter interpreter, ExecutionContext at) {
    interpreter.statements().executeAll(loop.initialisers(), at);
    AbstractValue elements =
        loop.iterable()
            .map(iterable -> iteratorOf(interpreter.evaluate(iterable, at), loop, interpreter, at))
            .orElseGet(AbstractValue::opaque);
    Sequences.declareUnseen(
        elements,
        () -> loop.iterable().flatMap(written -> interpreter.declaredType(written, at)),
        at.state());
    if (loop.iterable()
        .filter(written -> new EmptyIterations(interpreter).isEmpty(written, elements, at))
        .isPresent()) {
      return at.state().isReachable();
    }
    interpreter.relevance().enters(loop.site(), at);
    ExecutionContext round = at.with(inside(loop, at)).with(at.exits().nested());
    Optional<Boolean> exact = new ExactLoop(interpreter, loop, label, elements).execute(round, at);
    if (exact.isPresent()) {
      return exact.get();
    }
    LoopRun run = new LoopRun(interpreter, loop, elements, round);
    run.executeRounds(label);
    round.exits().passTo(at.exits());
    return at.goOn(run.leaving);
  }

  /** An {@code Iterable} of the project runs code of its own, as to fetch the next page. */
  private static AbstractValue iteratorOf(
      AbstractValue iterable, Statement.Loop loop, Interpreter interpreter, ExecutionContext at) {
    return callOwn(iterable, "iterator", loop.site(), interpreter, at).orElse(iterable);
  }

  private static Optional<AbstractValue> callOwn(
      AbstractValue object,
      String method,
      Site site,
      Interpreter interpreter,
      ExecutionContext at) {
    return at.state()
        .object(object, Instance.class)
        .flatMap(own ->
            interpreter
                .dispatch()
                .enter(own.type(), object, new EvaluatedCall(method, List.of(), site), at));
  }

  /** {@code for (Class<?> fatal : FATAL)}: code compares exceptions with each of them. */
  private static boolean isOverClasses(Statement.Loop loop) {
    return loop.element().filter(each -> each.type().simpleName().equals("Class")).isPresent();
  }

  private static Frame inside(Statement.Loop loop, ExecutionContext at) {
    Frame inside = at.frame().inLoop(loop.site());
    return loop.kind() == Statement.LoopKind.FOR_EACH
        ? inside
        : inside.inScope(new Frame.Repetition(loop.site()));
  }

  private void executeRounds(String label) {

    boolean again = true;
    for (int count = 0; again && (isDue(count) || showsMore(count)); count++) {
      int number = count;
      again =
          (count == 0 || count < apart.size())
              ? executeRound(count, label)
              : interpreter.rounds().again(() -> executeRound(number, label));
    }
    if (again) {
      leaveAfterLastRound();
    }
  }

  private boolean isDue(int count) {
    return count < Math.max(1, apart.size())
        || (count < ROUNDS && interpreter.rounds().repeat(round.state()));
  }

  /**
   * A counter in a field, or a flag that sets another, takes more rounds to open each branch. Where
   * not all that happens counts, it is enough to forget what has changed.
   */
  private boolean showsMore(int count) {
    return apart.isEmpty()
        && round.state().isReachable()
        && count < Widening.MOST_ROUNDS
        && Widening.widen(lastStart, round.state())
        && interpreter.isThorough(round);
  }

  /** Executes one round; returns whether another one can follow. */
  private boolean executeRound(int count, String label) {
    lastStart = round.state().fork();
    if (count == 0) {
      variables.forget(lastStart);
    }
    boolean testsFirst = loop.kind() != Statement.LoopKind.DO && count >= apart.size();
    if (testsFirst) {
      test(count);
      if (!round.state().isReachable()) {
        return false;
      }
    }
    if (count == 0) {
      // The first test is made with the values before the loop.
      variables.forget(round.state());
    }
    if (!executeBody(() -> count < apart.size() ? apart.get(count) : element(count), label)) {
      return false;
    }
    if (loop.kind() == Statement.LoopKind.DO) {
      test(count + 1);
    }
    variables.forget(round.state());
    return true;
  }

  /** Executes the body and the updates; returns whether another round can follow. */
  boolean executeBody(Supplier<AbstractValue> next, String label) {
    loop.element()
        .ifPresent(element ->
            round
                .state()
                .assign(element.name(), interpreter.typed(next.get(), element.type(), round)));
    boolean ended = interpreter.statements().execute(loop.body(), iterating());
    boolean again = resume(label, ended);
    leaving.addAll(round.exits().takeBreaks(Exits.NEAREST));
    if (again) {
      round.state().leaveScope(around);
      loop.updates().forEach(update -> interpreter.evaluate(update, round));
    }
    return again;
  }

  /** Returns the states in which the loop has been left so far. */
  List<State> leaving() {
    return List.copyOf(leaving);
  }

  /** Evaluates the condition after {@code done} rounds, which may end the loop. */
  private void test(int done) {
    if (loop.kind() == Statement.LoopKind.FOR_EACH) {
      State exhausted = round.state().fork();
      leaving.add(exhausted);
      if (apart.isEmpty()) {
        witness(done, false, exhausted);
        witness(done, true, round.state());
      } else {
        // All known elements have had their round.
        Witnesses.doubt(round.state());
      }
      loop.iterable()
          .flatMap(items -> TestedFlags.emptiness(items, round))
          .ifPresent(empty -> round.state().protocol().exclude(empty, true));
      return;
    } else if (loop.condition().isEmpty()) {
      leftByJumpsOnly = true;
      return;
    }
    Branching.Ways ways =
        new Branching(interpreter, /* ofLoop= */ true)
            .split(loop.condition().get(), round.with(round.state().fork()));
    if (ways.isOpen()) {
      ways.whenTrue().forEach(state -> witness(done, true, state));
      ways.whenFalse().forEach(state -> witness(done, false, state));
    }
    ways.whenFalse().forEach(this::leaveByCondition);
    ways.whenTrue().forEach(state -> Conditions.doubt(loop.condition().get(), round.with(state)));
    State.join(ways.whenTrue())
        .ifPresentOrElse(round.state()::become, round.state()::markUnreachable);
    leftByJumpsOnly = ways.whenFalse().isEmpty();
  }

  private void leaveByCondition(State state) {
    round.frame().method().stream()
        .flatMap(method -> ExitFlags.of(loop, method).stream())
        .filter(assignment -> assignment.target().simpleName().flatMap(state::variable).isPresent())
        .forEach(assignment -> interpreter.evaluate(assignment, round.with(state)));
    leaving.add(state);
  }

  private boolean resume(String label, boolean ended) {
    List<State> next = new ArrayList<>(round.exits().takeContinues(Exits.NEAREST));
    if (!label.equals(Exits.NEAREST)) {
      next.addAll(round.exits().takeContinues(label));
    }
    if (ended) {
      next.add(round.state().fork());
    }
    return round.goOn(next);
  }

  /** Further rounds would be like the last one; what is left is how the loop ends. */
  private void leaveAfterLastRound() {
    if (loop.kind() != Statement.LoopKind.DO) {
      test(Math.max(ROUNDS, apart.size()));
    }
    if (leftByJumpsOnly
        && loop.condition().filter(each -> Conditions.isSetElsewhere(each, round)).isPresent()) {
      State stopped = round.state().fork();
      witness(ROUNDS, false, stopped);
      leaving.add(stopped);
    }
  }

  /** Notes the outcome of a test that could have had the other one. */
  private void witness(int done, boolean outcome, State state) {
    Condition condition =
        loop.condition()
            .or(loop::iterable)
            .map(tested -> ConditionInputs.of(tested, round.frame()))
            .orElseGet(Condition::hidden);
    if (done == 0) {
      Witnesses.firstTest(condition, outcome, state);
    } else {
      Witnesses.laterTest(
          condition,
          outcome,
          () ->
              loop.iterable().isPresent()
                  || condition.reads(ChangedVariables.in(loop.body(), round.frame().type())),
          state);
      if (outcome && Witnesses.existIn(state)) {
        collections(state).forEach(collection -> LaterElements.ofCollection(collection, state));
      }
    }
  }

  private AbstractValue element(int count) {
    AbstractValue value =
        callOwn(elements, "hasNext", loop.site(), interpreter, round)
            .flatMap(more -> callOwn(elements, "next", loop.site(), interpreter, round))
            .orElseGet(() -> Sequences.element(elements, round.state()));
    if (count > 0) {
      LaterElements.ofElement(List.of(value), round.state());
    }
    return count == 0 ? value : anotherLike(value, round.state());
  }

  /** Returns the collections and iterators that the loop runs over, or asks for their end. */
  private List<AbstractValue> collections(State state) {
    if (loop.kind() == Statement.LoopKind.FOR_EACH) {
      return List.of(elements);
    }
    return loop.condition().stream()
        .flatMap(test -> Syntax.partsOf(test).stream())
        .flatMap(part ->
            part instanceof Expression.Call call
                ? call.scope().stream()
                : Stream.ofNullable(
                    part instanceof Expression.Select field && field.name().equals("length")
                        ? field.scope()
                        : null))
        .filter(scope -> scope.variableName().isPresent())
        .map(scope ->
            interpreter.evaluate(scope, round.with(state.fork()).with(round.exits().nested())))
        .toList();
  }

  /** The second round gets another object than the first one, unless its states are followed. */
  private static AbstractValue anotherLike(AbstractValue value, State state) {
    return value.references().stream().allMatch(id -> state.statuses(id).isEmpty())
        ? state
            .object(value, LibraryObject.class)
            .<AbstractValue>map(state::reference)
            .orElse(value)
        : value;
  }

  private ExecutionContext iterating() {
    return loop.element()
        .map(element -> round.with(round.frame().inScope(iteration(element))))
        .orElse(round);
  }

  private Frame.Iteration iteration(Variable element) {
    return new Frame.Iteration(
        loop.site(),
        elementType(element),
        Sources.of(elements, round.state()),
        round.frame().conditions().size());
  }

  private Optional<JavaType> elementType(Variable element) {
    if (!element.type().isInferred()) {
      return Optional.of(round.frame().type().resolve(element.type()));
    }
    return round.state().variable(element.name()).flatMap(AbstractValue::typeIfOpaque);
  }
}
