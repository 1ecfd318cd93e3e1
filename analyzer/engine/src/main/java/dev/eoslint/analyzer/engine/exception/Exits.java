package dev.eoslint.analyzer.engine.exception;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Locals;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.state.Witnesses;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Collects the abstract states in which a piece of code completes abruptly: by {@code return},
 * {@code break}, {@code continue}, {@code yield} or an exception. The enclosing loop, {@code try}
 * or method takes the ones that it handles and passes the rest outward.
 */
public final class Exits {

  /** The label of a {@code break} or {@code continue} without one. */
  public static final String NEAREST = "";

  /** More kinds of exceptions than these are not told apart. */
  private static final int MOST_KINDS = 16;

  private final boolean catching;
  private final List<State> returned = new ArrayList<>();
  private final List<AbstractValue> results = new ArrayList<>();
  private final List<AbstractValue> yields = new ArrayList<>();
  private final List<State> yielded = new ArrayList<>();
  private final Map<String, List<State>> breaks = new LinkedHashMap<>();
  private final Map<String, List<State>> continues = new LinkedHashMap<>();
  private final Map<Thrown, State> thrown = new LinkedHashMap<>();

  private Exits(boolean catching) {
    this.catching = catching;
  }

  /**
   * Returns exits of code that nothing around catches exceptions of. Only exceptions that leave
   * something unfinished or unusable are kept.
   */
  public static Exits uncaught() {
    return new Exits(false);
  }

  /** Returns exits of code inside a {@code try}. */
  public static Exits caught() {
    return new Exits(true);
  }

  /** Returns exits of code that stands inside the code of these exits. */
  public Exits nested() {
    return new Exits(catching);
  }

  public void returns(State state, AbstractValue result) {
    returned.add(state);
    results.add(result);
  }

  public void yields(State state, AbstractValue result) {
    yielded.add(state);
    yields.add(result);
  }

  public void breaks(String label, State state) {
    breaks.computeIfAbsent(label, key -> new ArrayList<>()).add(state);
  }

  public void continues(String label, State state) {
    continues.computeIfAbsent(label, key -> new ArrayList<>()).add(state);
  }

  /** Says that {@code exception} can leave the code in {@code state}. */
  public void throwsFrom(Thrown exception, State state) {
    if (keepsExceptions(state) || (!exception.isVague() && state.protocol().hasUnusable())) {
      boolean tooMany =
          thrown.size() >= MOST_KINDS
              && !thrown.containsKey(exception)
              && kindsLike(exception) >= MOST_KINDS;
      Thrown kind = tooMany ? exception.vaguely() : exception;
      State known = thrown.get(kind);
      State failed = state.fork();
      if (exception.isVague()) {
        Witnesses.guessedFailure(failed);
      }
      if (known == null) {
        thrown.put(kind, failed);
      } else {
        known.joinWith(failed);
      }
    }
  }

  /** Returns whether an exception that leaves the code in {@code state} is of interest. */
  public boolean keepsExceptions(State state) {
    return catching || state.isUnfinished();
  }

  private long kindsLike(Thrown exception) {
    return thrown.keySet().stream().filter(kind -> kind.isVague() == exception.isVague()).count();
  }

  public List<State> returned() {
    return returned;
  }

  public List<AbstractValue> results() {
    return results;
  }

  public List<State> yielded() {
    return yielded;
  }

  public List<AbstractValue> yieldResults() {
    return yields;
  }

  /** Forgets what the code yields, which a {@code switch} around it has taken. */
  public void forgetYields() {
    yielded.clear();
    yields.clear();
  }

  /** Returns the states in which exceptions leave the code. */
  public Map<Thrown, State> thrown() {
    return thrown;
  }

  /** Returns and forgets the states that break out to {@code label}. */
  public List<State> takeBreaks(String label) {
    return Optional.ofNullable(breaks.remove(label)).orElseGet(List::of);
  }

  /** Returns and forgets the states that continue at {@code label}. */
  public List<State> takeContinues(String label) {
    return Optional.ofNullable(continues.remove(label)).orElseGet(List::of);
  }

  /** Passes everything on but exceptions. */
  public void passJumpsTo(Exits outer) {
    for (int index = 0; index < returned.size(); index++) {
      outer.returns(returned.get(index), results.get(index));
    }
    for (int index = 0; index < yielded.size(); index++) {
      outer.yields(yielded.get(index), yields.get(index));
    }
    breaks.forEach((label, states) -> states.forEach(state -> outer.breaks(label, state)));
    continues.forEach((label, states) -> states.forEach(state -> outer.continues(label, state)));
  }

  /** Passes everything on. */
  public void passTo(Exits outer) {
    passJumpsTo(outer);
    passExceptionsTo(outer);
  }

  /** Passes the exceptions on. */
  void passExceptionsTo(Exits outer) {
    thrown.forEach(outer::throwsFrom);
  }

  /** Passes the exceptions of a call on, to where the local variables of its caller hold. */
  public void passExceptionsTo(Exits outer, Locals caller) {
    changeThrown(state -> state.restore(caller));
    passExceptionsTo(outer);
  }

  /** Applies {@code change} to the states of all jumps, for example to run {@code finally}. */
  public void changeJumps(Consumer<State> change) {
    returned.forEach(change);
    yielded.forEach(change);
    breaks.values().forEach(states -> states.forEach(change));
    continues.values().forEach(states -> states.forEach(change));
  }

  /** Applies {@code change} to the states of all exceptions. */
  public void changeThrown(Consumer<State> change) {
    thrown.values().forEach(change);
  }
}
