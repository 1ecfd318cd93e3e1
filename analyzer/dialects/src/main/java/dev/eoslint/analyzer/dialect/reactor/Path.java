package dev.eoslint.analyzer.dialect.reactor;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.spi.Engine.Raised;
import dev.eoslint.analyzer.engine.spi.Engine.Timing;
import dev.eoslint.analyzer.engine.spi.Failure;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.Closure;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Where a subscription stands.
 *
 * @param state what is known; changed in place
 * @param frame the call that subscribes, with the loops and conditions of the chain
 * @param engine runs closures; their exceptions go where those of the chain go
 * @param place on which thread and when operators run what they are given
 * @param depth how many publishers are inside of each other
 * @param context what travels with the element, if a library follows it
 */
public record Path(
    State state,
    Frame frame,
    Engine engine,
    Place place,
    int depth,
    Optional<ElementContext> context) {

  private static final Set<String> TASKS =
      Set.of("java.lang.Runnable", "java.util.concurrent.Callable");

  /** Where operators run what they are given. */
  public enum Place {
    /** On the thread that subscribes, before it goes on. */
    HERE,
    /** On another thread. */
    ELSEWHERE,
    /** Wherever code out of view subscribes, if it does. */
    OUT_OF_VIEW
  }

  /** Returns the path of a subscription that {@code invocation} makes. */
  static Path of(Invocation invocation) {
    return new Path(
        invocation.state(),
        invocation.frame(),
        invocation.engine(),
        Place.HERE,
        0,
        ElementContext.around(invocation.frame()));
  }

  Path with(State other) {
    return new Path(other, frame, engine, place, depth, context);
  }

  Path with(Frame other) {
    return new Path(state, other, engine, place, depth, context);
  }

  Path with(Engine other) {
    return new Path(state, frame, other, place, depth, context);
  }

  Path deeper() {
    return new Path(state, frame, engine, place, depth + 1, context);
  }

  /** Returns this path where {@code condition} decided that it goes on. */
  Path under(Site condition) {
    return with(frame.under(condition));
  }

  /** Returns this path on another thread, unless it is not here already. */
  public Path elsewhere() {
    return at(Place.ELSEWHERE).mapContext(ElementContext::onAnotherThread);
  }

  /** Returns the path of code that runs at some time, perhaps, and for no element in particular. */
  Path aside() {
    return withContext(Optional.empty()).elsewhere();
  }

  public Path with(ElementContext other) {
    return withContext(Optional.of(other));
  }

  Path withContext(Optional<ElementContext> other) {
    return new Path(state, frame, engine, place, depth, other);
  }

  public Path mapContext(UnaryOperator<ElementContext> change) {
    return withContext(context.map(change));
  }

  public Optional<ChainObserver> observer() {
    return context.flatMap(ElementContext::observer);
  }

  int progress() {
    return observer().map(ChainObserver::progress).orElse(0);
  }

  /** Returns the frame of the code that an operator runs here. */
  public Frame codeFrame() {
    if (context.isEmpty()) {
      return frame;
    } else if (place == Place.HERE) {
      return context.get().enclose(frame);
    }
    // The rounds of a chain are no threads, and a handler stays one on any thread.
    return context
        .get()
        .enclose(frame.outOfLoops().elsewhere().inScopesOf(frame, Frame.ExceptionHandler.class));
  }

  /** Returns this path at {@code other}, unless it is farther away already. */
  public Path at(Place other) {
    return other.compareTo(place) > 0
        ? new Path(state, frame, engine, other, depth, context)
        : this;
  }

  /** Returns a copy whose state changes on its own. */
  public Path fork() {
    return with(state.fork());
  }

  /** Goes on where {@code paths} meet. */
  void meet(List<Path> paths) {
    state.meet(paths.stream().map(Path::state).toList());
  }

  /** Says that some exception can be thrown here. */
  public void mayFail() {
    engine.raise(new Raised(Failure.ANYTHING, false, state.fork()));
  }

  boolean isReachable() {
    return state.isReachable();
  }

  /** Runs {@code code} and returns what it returns. */
  AbstractValue run(AbstractValue code, List<AbstractValue> arguments) {
    Timing timing = place == Place.HERE || context.isPresent() ? Timing.IN_PLACE : Timing.ELSEWHERE;
    return engine.run(code, arguments, state, codeFrame(), timing);
  }

  /** Returns whether {@code value} is a function, or an object that implements one of the JDK. */
  boolean isCode(AbstractValue value) {
    return state.object(value, Closure.class).isPresent()
        || state
            .object(value, Instance.class)
            .filter(object -> object.type().superTypeNames().stream().anyMatch(Path::isFunction))
            .isPresent();
  }

  private static boolean isFunction(String type) {
    return type.startsWith("java.util.function.") || TASKS.contains(type);
  }

  /** Returns a value of which only is known what flows into it. */
  public static AbstractValue derived(AbstractValue... from) {
    Set<Integer> sources = AbstractValue.union(List.of(from));
    return AbstractValue.derivedFrom(sources);
  }

  /** Returns a list of which each element can be {@code element}. */
  AbstractValue listOf(AbstractValue element) {
    return state.reference(new Sequence(List.of(element), false, Optional.empty()));
  }
}
