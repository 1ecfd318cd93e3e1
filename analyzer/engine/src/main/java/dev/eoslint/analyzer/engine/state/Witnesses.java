package dev.eoslint.analyzer.engine.state;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.engine.witness.Condition;
import dev.eoslint.analyzer.engine.witness.Origin;
import dev.eoslint.analyzer.engine.witness.PathTrace;
import dev.eoslint.analyzer.engine.witness.Step;
import dev.eoslint.analyzer.engine.witness.Witness;
import dev.eoslint.analyzer.model.Sighting;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Appends the events of the current path (branches, loop tests, exceptions, handlers) to the {@link
 * Witness} of each typestate. A witness is the evidence that a real run can reach that typestate,
 * which an error needs. Only objects on which a library model has called {@link #establish} have
 * witnesses.
 */
public final class Witnesses {
  private Witnesses() {}

  /** Says that a call has just set the state of the object {@code id}. */
  public static void establish(int id, State state, Frame frame) {
    Witness witness = Witness.of(state.protocol().way(), Origin.of(frame));
    state.protocol().changeWitnesses(id, (status, before) -> witness);
  }

  /** Returns what is proven about the object {@code id} being in {@code status} here. */
  public static Sighting of(
      int id, Typestate status, Optional<Site> call, State state, Frame frame) {
    return state
        .protocol()
        .witnessOf(id, status)
        .seenAt(state.protocol().way(), Origin.of(frame), call, status.isUnfinished());
  }

  /** Notes the two outcomes of a condition. */
  public static void branch(Condition condition, State holds, State fails) {
    branch(new Step.Branch(condition, true), holds, List.of(fails));
    branch(new Step.Branch(condition, false), fails, List.of(holds));
  }

  /** Notes a choice of one among several paths, as a chain of conditions. */
  public static void choose(List<State> ways) {
    for (int index = 0; index < ways.size() - 1; index++) {
      Condition condition = Condition.hidden();
      State taken = ways.get(index);
      List<State> rest = ways.subList(index + 1, ways.size());
      branch(new Step.Branch(condition, true), taken, rest);
      rest.forEach(way -> branch(new Step.Branch(condition, false), way, List.of(taken)));
    }
  }

  /** It is no step for a state that only this side has, because a flag has then decided it. */
  private static void branch(Step step, State side, List<State> others) {
    side.protocol().takeStep(step);
    for (int id : side.protocol().witnessed()) {
      side.protocol()
          .changeWitnesses(
              id,
              (status, witness) ->
                  others.stream().anyMatch(other -> other.statuses(id).contains(status))
                      ? witness.then(step)
                      : witness);
    }
  }

  /**
   * Returns a fork that takes a choice which no expression makes; {@code state} takes the other.
   */
  public static State forkUndecided(State state) {
    State taken = state.fork();
    branch(Condition.hidden(), taken, state);
    return taken;
  }

  /** Notes the first test of a loop. Nothing shows that a loop can be skipped. */
  public static void firstTest(Condition loop, boolean entered, State state) {
    add(entered ? new Step.Entered(loop) : new Step.Doubt(), state);
  }

  /**
   * Notes a test of a loop after a round.
   *
   * @param steered whether the rounds themselves decide when the loop ends
   */
  public static void laterTest(
      Condition loop, boolean outcome, BooleanSupplier steered, State state) {
    for (int id : state.protocol().witnessed()) {
      Step step =
          new Step.Repeated(loop, outcome, state.statuses(id).size() > 1 ? steered : () -> false);
      state.protocol().changeWitnesses(id, (status, witness) -> witness.then(step));
    }
  }

  /** Notes that a call throws what it is known to throw. A broken client does so every time. */
  public static void knownFailure(List<Integer> receivers, State state, Frame frame) {
    for (int id : receivers) {
      if (state.statuses(id).stream().anyMatch(Typestate::isOfClient)) {
        Witness fresh = Witness.of(state.protocol().way(), Origin.of(frame));
        state
            .protocol()
            .changeWitnesses(id, (status, known) -> known.equals(Witness.NONE) ? fresh : known);
      }
    }
    for (int id : state.protocol().witnessed()) {
      state
          .protocol()
          .changeWitnesses(
              id,
              (status, witness) ->
                  status.isBroken() && receivers.contains(id)
                      ? witness
                      : witness.then(new Step.Failure(true)));
    }
  }

  /** Notes a call that the protocol forbids in some states of the object {@code id}. */
  public static void mistake(Site call, int id, Set<Typestate> forbidding, State state) {
    Step step = new Step.Mistake(call);
    if (forbidding.equals(state.statuses(id))) {
      state.protocol().takeStep(step);
      add(step, state);
    } else {
      state
          .protocol()
          .changeWitnesses(
              id, (status, witness) -> forbidding.contains(status) ? witness.then(step) : witness);
    }
  }

  /** Notes an exception from a call that is not known to throw. */
  public static void guessedFailure(State state) {
    state.protocol().noteGuessedFailure();
  }

  /**
   * Notes the start of a handler.
   *
   * @param throwers the states at the calls of which one must be able to throw its exception; none
   *     if that is not certain. It is not known which call, so all have to agree on an object.
   */
  public static void handler(Supplier<Set<String>> changed, List<State> throwers, State state) {
    Step step = new Step.Handler(changed);
    state.protocol().takeStep(step);
    add(step, state);
    for (int id : state.protocol().witnessed()) {
      Set<Class<?>> forms =
          throwers.stream()
              .flatMap(thrower -> thrower.statuses(id).stream())
              .map(Object::getClass)
              .collect(Collectors.toSet());
      if (forms.size() == 1 && state.statuses(id).size() == 1) {
        state
            .protocol()
            .changeWitnesses(id, (status, witness) -> witness.then(new Step.ExpectedFailure()));
      }
    }
  }

  /** Returns the conditions and handlers that all paths to this place have passed. */
  public static PathTrace wayTo(State state) {
    return state.protocol().way();
  }

  public static boolean existIn(State state) {
    return state.protocol().hasWitnesses();
  }

  /** Notes that a handler calls a library, which may throw or stop the program's work. */
  public static void unseenReaction(State state) {
    Step step = new Step.UnseenReaction();
    state.protocol().takeStep(step);
    add(step, state);
  }

  /** Notes a call that may return only if {@code condition} holds. */
  public static void asserted(Condition condition, State state) {
    add(new Step.Asserted(condition), state);
  }

  /** Says that nothing shows that a run takes this path. */
  public static void doubt(State state) {
    add(new Step.Doubt(), state);
  }

  /** Doubts each state that only some of {@code ends} have: it is not known which is taken. */
  static void doubtDifferences(List<State> ends) {
    Step doubt = new Step.Doubt();
    for (State end : ends) {
      for (int id : end.protocol().witnessed()) {
        end.protocol()
            .changeWitnesses(
                id,
                (status, witness) ->
                    ends.stream().allMatch(other -> other.statuses(id).contains(status))
                        ? witness
                        : witness.then(doubt));
      }
    }
  }

  private static void add(Step step, State state) {
    for (int id : state.protocol().witnessed()) {
      state.protocol().changeWitnesses(id, (status, witness) -> witness.then(step));
    }
  }
}
