package dev.eoslint.analyzer.engine.spi;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.SwitchedOffCall;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;

/**
 * The model of a library, which the interpreter uses in place of the library's code: what its calls
 * return, how they change the abstract state, and what they throw. Models are also told of events,
 * such as the end of an entry point. They are asked in order, and the first that answers decides.
 */
public interface LibrarySemantics {

  /**
   * Returns what a call yields and changes the state as the call would, or nothing when these
   * semantics do not know the method.
   */
  Optional<AbstractValue> call(Invocation invocation);

  /**
   * Returns whether {@link #call}, {@link #observe} and {@link #failures} are to get the calls of a
   * method. The answer is kept, so it may depend on nothing else.
   *
   * @param type the qualified name of the receiver's type; empty if it is not known
   */
  default boolean concerns(String type, String method) {
    return true;
  }

  /**
   * Sees every library call before any semantics are asked for its result, whichever of them
   * answers.
   */
  default void observe(Invocation invocation) {}

  /**
   * Returns how a call can fail, when these semantics follow its receiver's protocol closely enough
   * to tell. Otherwise a call can fail with any exception and leaves everything as it was.
   */
  default Optional<List<Failure>> failures(Invocation invocation) {
    return Optional.empty();
  }

  /** Returns the super class of an exception class of the library. */
  default Optional<String> superClassOf(String exception) {
    return Optional.empty();
  }

  /** Returns whether only calls whose {@link #failures} say so throw {@code exception}. */
  default boolean throwsOnly(String exception) {
    return false;
  }

  /**
   * Returns whether {@code method} rolls back work that was begun, as an abort does. Only the
   * library learns of a failure from such a call, and the program does not.
   *
   * @param method the name of a method, of whatever type
   */
  default boolean takesBack(String method) {
    return false;
  }

  /**
   * Says that an execution ends: of a root, or of code that runs on a thread of its own.
   *
   * @param state what it leaves behind
   * @param exception qualified name of the exception that ends it, as far as that is known; absent
   *     when it ends normally
   * @param frame that of the root, or the one in which the task began
   */
  default void executionEnds(State state, Optional<String> exception, Frame frame) {}

  /**
   * Says that a statement consists of a call and nothing else, so that its result is dropped.
   *
   * @param call the call
   */
  default void resultDropped(AbstractValue result, Site call, State state, Frame frame) {}

  /**
   * Says that {@code value} escapes to code that is not analyzed, which may use it at any later
   * time.
   *
   * @param state what is known where it is handed out
   */
  default void onEscape(AbstractValue value, State state, Frame frame, Engine engine) {}

  /**
   * Says that a method that a framework calls with records returns {@code value}.
   *
   * @param state what is known when it returns
   * @param frame the method, with the scopes that the framework holds open around it
   */
  default void answered(AbstractValue value, State state, Frame frame, Engine engine) {
    onEscape(value, state, frame, engine);
  }

  /**
   * Says that a method which already runs is called again. The call is not followed.
   *
   * @param call the call
   */
  default void calledAgain(
      MethodSymbol method, List<AbstractValue> arguments, Site call, State state, Frame frame) {}

  /**
   * Returns the arguments that an unknown caller passes to {@code method}, with what these
   * semantics know about how they are related.
   */
  default List<AbstractValue> passedIn(
      MethodSymbol method, List<AbstractValue> arguments, State state, Frame frame) {
    return arguments;
  }

  /** Says that the code of a call is not run, and that no semantics have answered it. */
  default void notFollowed(UnfollowedCall call) {}

  /** Says that a call leaves out an implementation whose bean the configuration does not select. */
  default void switchedOff(
      SwitchedOffCall call, Optional<MethodSymbol> method, State state, Frame frame) {}

  /** Says that the budget or a fault has ended the execution of {@code root} early. */
  default void givenUp(MethodSymbol root) {}

  /** Returns the value of the constant {@code typeName.field}, if these semantics know it. */
  default Optional<AbstractValue> constant(String typeName, String field, Site site) {
    return Optional.empty();
  }

  /**
   * Returns a symbolic heap object for an instance that comes from outside the analyzed code, if
   * this model tracks objects of {@code type} individually.
   */
  default Optional<HeapObject> symbolic(JavaType type) {
    return Optional.empty();
  }

  /** Returns the protocol state of an object of {@code type} that comes from outside, if any. */
  default Optional<Typestate> statusFromOutside(JavaType type) {
    return Optional.empty();
  }

  /**
   * Returns whether the library makes the objects of the project interface {@code type}, so that
   * classes of the project that implement it, such as fallbacks, are not what is called.
   */
  default boolean provides(TypeSymbol type) {
    return false;
  }

  /** Returns whether these semantics answer calls of a generated method, so that it is not run. */
  default boolean replaces(MethodSymbol method) {
    return false;
  }

  /** Returns whether calls on the library type with this qualified name can have an effect. */
  default boolean actsOn(String qualifiedName) {
    return false;
  }

  /** Returns whether these semantics know the type with this qualified name. */
  default boolean knowsType(String qualifiedName) {
    return false;
  }

  /** Returns whether a container's beans of this library type have to be created and injected. */
  default boolean followsBeansOf(String qualifiedName) {
    return false;
  }

  /** Returns whether {@code super(...)} in a subclass of this type creates an object of it. */
  default boolean followsSubclassesOf(String qualifiedName) {
    return false;
  }

  /** Returns the trackers with which these semantics follow data through opaque objects. */
  default List<FlowTracker> trackers() {
    return List.of();
  }
}
