package dev.eoslint.analyzer.engine.spi;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The services that the interpreter offers to library and framework models, such as running a
 * lambda, calling a project method, evaluating an expression or throwing an exception.
 */
public interface Engine {

  /** When and where a library runs a closure that it is given. */
  enum Timing {
    /** Once, before the call returns. */
    IN_PLACE,
    /** Any number of times before the call returns. */
    REPEATEDLY,
    /** Before the call returns, or not at all. */
    MAYBE,
    /** On another thread or after the call returned. */
    ELSEWHERE,
    /** In place or elsewhere: outside of transactions, but as a part of a record's processing. */
    UNKNOWN
  }

  /**
   * Runs what {@code closure} refers to, as a library would.
   *
   * @param closure a closure, a project object with one abstract method implemented, or anything
   * @param arguments what the library passes
   * @param state the state, which the closure changes unless it runs elsewhere
   * @param frame where the library call stands
   * @return what the closure returns, opaque when it cannot be seen
   */
  AbstractValue run(
      AbstractValue closure,
      List<AbstractValue> arguments,
      State state,
      Frame frame,
      Timing timing);

  /**
   * Attempts an exact run: work that runs functions once for each known element of a collection,
   * instead of approximating. It is rolled back if it yields nothing, meets a client or takes too
   * long.
   */
  <T> Optional<T> exactly(Site call, State state, Supplier<Optional<T>> work);

  /**
   * Returns the beans that {@code value} can be and for which {@code function} gives a result that
   * may fit. Returns nothing if that rules out none, or all.
   */
  Optional<AbstractValue> narrowed(
      AbstractValue value,
      AbstractValue function,
      BiPredicate<AbstractValue, State> mayFit,
      State state,
      Frame frame);

  /** Returns whether the current call is a part of an exact run. */
  boolean isExact();

  /**
   * Returns whether this code is watched, and so interpreted in full: it runs in a transaction or
   * in the processing of records.
   */
  boolean isWatched(State state, Frame frame);

  /**
   * Returns the one object that stands for the instance of a project class that a container or an
   * unseen caller creates, constructed as its constructor says.
   */
  AbstractValue singleton(TypeSymbol type, State state);

  /**
   * Returns what {@code method} returns when it is called on {@code self}.
   *
   * @param call where the call stands
   */
  AbstractValue invoke(
      MethodSymbol method,
      AbstractValue self,
      List<AbstractValue> arguments,
      State state,
      Frame frame,
      Site call);

  /**
   * Closes what {@code value} refers to, as {@code try} does with a resource. What the close throws
   * does not leave it.
   *
   * @param call the library call that closes it
   */
  void close(AbstractValue value, Site call, State state, Frame frame);

  /** Returns what a container passes to {@code method}. */
  List<AbstractValue> parameters(MethodSymbol method, State state, Frame frame);

  /** Returns what {@code expression} is in a static context of {@code type}. */
  AbstractValue evaluate(Expression expression, TypeSymbol type, State state, Frame frame);

  /**
   * Returns whether a condition that code was run under asks if a count, a size, or a time has
   * reached some limit.
   */
  boolean isThreshold(Site condition);

  /** Returns whether code gives {@code field} another value once its object is in use. */
  boolean isReassigned(FieldSymbol field);

  /** Returns whether such a condition only holds when a count or a size has reached some number. */
  boolean isCount(Site condition);

  /**
   * Returns the number that a count has to reach for a call to be made under such a condition, if
   * it is a constant.
   *
   * @param call the call
   * @param frame where the call is made
   */
  OptionalLong countLimit(Site condition, Site call, State state, Frame frame);

  /** Returns the loops over all of the collection whose size such a condition asks for. */
  Set<Site> loopsOverCounted(Site condition);

  /**
   * Returns the milliseconds that have to pass for a call to be made under a condition, if they are
   * a constant.
   *
   * @param call the call
   * @param frame where the call is made
   */
  OptionalLong timeLimit(Site condition, Site call, State state, Frame frame);

  /**
   * An exception thrown by a callback that a library runs.
   *
   * @param type qualified name of its class, or of a super class
   * @param exact whether it is an instance of that class itself, as far as handlers can tell
   * @param state what is known where it was thrown
   */
  record Raised(String type, boolean exact, State state) {}

  /**
   * Runs code whose exceptions the library catches.
   *
   * @param code runs closures on the engine that it is given
   * @return the exceptions that it can throw, one for each kind
   */
  List<Raised> attempt(Consumer<Engine> code);

  /**
   * Notes that a library decided on {@code condition}.
   *
   * @param site the library call
   * @param taken whether the condition holds in {@code state}
   */
  void decided(Site site, AbstractValue condition, boolean taken, State state);

  /** Says that an exception leaves the library call, in the state that it has now. */
  void raise(Raised exception);

  /**
   * Returns a heap object for the unknown {@code value} if a model tracks objects of {@code type},
   * and otherwise the value with that type.
   */
  AbstractValue materialise(AbstractValue value, JavaType type, State state);

  /** Returns the semantics that implement {@code form}, so that one library can extend another. */
  <T> List<T> semantics(Class<T> form);
}
