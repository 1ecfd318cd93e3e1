package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.LoopVariables;
import dev.eoslint.analyzer.engine.state.Listing;
import dev.eoslint.analyzer.engine.state.Listing.Item;
import dev.eoslint.analyzer.engine.state.Listing.Presence;
import dev.eoslint.analyzer.engine.state.Sequences;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.state.StateComparison;
import dev.eoslint.analyzer.engine.state.Witnesses;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Fully unrolls a loop whose iterations are known, instead of approximating it: a for-each over a
 * collection with known elements, or a loop such as {@code for (int i = 0; i < pairs.length; i +=
 * 2)}. If that fails, {@link LoopRun} approximates the loop.
 *
 * @param elements the collection of a for-each loop
 */
record ExactLoop(
    Interpreter interpreter, Statement.Loop loop, String label, AbstractValue elements) {
  /** A condition that asks for one of these ends with a collection. */
  private static final Set<String> BOUNDS = Set.of("length", "size", "hasNext", "hasMoreElements");

  /**
   * Returns whether execution can go on after the loop; nothing if its rounds are not known.
   *
   * @param round the context of its body
   */
  Optional<Boolean> execute(ExecutionContext round, ExecutionContext at) {
    ExecutionContext own = round.with(round.exits().nested());
    boolean watched = interpreter.relevance().isWatched(round);
    Optional<Listing> listing = Listing.toRunOver(elements, round.state(), watched);
    if (listing.isEmpty() && !isBounded()) {
      return Optional.empty();
    }
    return interpreter
        .exactRuns()
        .attempt(
            loop.site(),
            round.state(),
            () -> listing.isPresent() ? overAll(listing.get(), watched, own) : whileKnown(own))
        .map(ends -> {
          own.exits().passTo(at.exits());
          return at.goOn(ends);
        });
  }

  private boolean isBounded() {
    return loop.kind() != Statement.LoopKind.DO
        && loop.condition().stream()
            .flatMap(test ->
                TreeWalk.find(
                    Expression.class, new Statement.ExpressionStatement(test.site(), test)))
            .anyMatch(part ->
                (part instanceof Expression.Call call && BOUNDS.contains(call.name()))
                    || (part instanceof Expression.Select field && BOUNDS.contains(field.name())));
  }

  /** Where the order of a set can make a difference, the result of one order is not kept. */
  private Optional<List<State>> overAll(Listing listing, boolean watched, ExecutionContext round) {
    State start = round.state().fork();
    if (listing.items().isEmpty()) {
      probe(start, round);
    }
    List<State> ends = inOrder(listing, round);
    if (listing.isOrdered()) {
      return Optional.of(ends);
    } else if (!watched) {
      ends.forEach(new LoopVariables(loop, round.frame().type())::forget);
      return Optional.of(ends);
    }
    ExecutionContext other = aside(start, round);
    boolean agree =
        ends.size() == 1
            && round.state().isReachable()
            && round.exits().returned().isEmpty()
            && inOrder(listing.inOtherOrder(), other).size() == 1
            && StateComparison.holds(start, round.state(), other.state());
    return agree ? Optional.of(ends) : Optional.empty();
  }

  private List<State> inOrder(Listing listing, ExecutionContext round) {
    LoopRun run = runOf(round);
    State state = round.state();
    for (Item item : listing.items()) {
      Optional<State> skipped =
          item.presence() == Presence.ONCE
              ? Optional.empty()
              : Optional.of(Witnesses.forkUndecided(state));
      if (!run.executeBody(item::value, label)) {
        state.markUnreachable();
      }
      skipped.ifPresent(without -> round.goOn(List.of(state.fork(), without)));
      if (!state.isReachable()) {
        break;
      } else if (item.presence() == Presence.ANY_NUMBER) {
        new LoopVariables(loop, round.frame().type()).forget(state);
      }
    }
    return ends(run, state);
  }

  /** Runs for as long as the condition is decided. */
  private Optional<List<State>> whileKnown(ExecutionContext round) {
    LoopRun run = runOf(round);
    State state = round.state();
    for (int count = 0; count <= Listing.MOST; count++) {
      Branching.Ways ways =
          new Branching(interpreter, /* ofLoop= */ true)
              .split(loop.condition().orElseThrow(), round.with(state.fork()));
      if (ways.isOpen()) {
        return Optional.empty();
      } else if (ways.whenTrue().isEmpty()) {
        if (count == 0
            && !new EmptyIterations(interpreter)
                .isBoundedByEmpty(loop.condition().orElseThrow(), round)) {
          probe(state, round);
        }
        State.join(ways.whenFalse()).ifPresentOrElse(state::become, state::markUnreachable);
        return Optional.of(ends(run, state));
      }
      State.join(ways.whenTrue()).ifPresent(state::become);
      if (!run.executeBody(AbstractValue::opaque, label)) {
        return Optional.of(run.leaving());
      }
    }
    return Optional.empty();
  }

  /** Unseen code may fill an empty collection, so a body that uses a client is not skipped. */
  private void probe(State start, ExecutionContext round) {
    ExecutionContext aside = aside(start, round);
    new LoopVariables(loop, round.frame().type()).forget(aside.state());
    runOf(aside).executeBody(() -> Sequences.element(elements, aside.state()), label);
  }

  private LoopRun runOf(ExecutionContext round) {
    return new LoopRun(interpreter, loop, elements, round);
  }

  /** Returns a context whose state and exits lead nowhere. */
  private static ExecutionContext aside(State start, ExecutionContext round) {
    return round.with(start.fork()).with(round.exits().nested());
  }

  private static List<State> ends(LoopRun run, State last) {
    return Stream.concat(run.leaving().stream(), Stream.of(last.fork()))
        .filter(State::isReachable)
        .toList();
  }
}
