package dev.eoslint.analyzer.engine.spi;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The interface through which the model of a framework such as Spring tells the interpreter what
 * happens around the application's code: dependency injection, bean creation, proxies, transactions
 * around methods, and asynchronous calls. Each framework has its own implementation.
 */
public interface FrameworkModel {

  /**
   * Returns what the framework puts into a field or parameter: a configuration value, a bean.
   *
   * @param variable the field or parameter
   * @param owner the type that declares it
   */
  default Optional<AbstractValue> inject(
      Variable variable, TypeSymbol owner, State state, Frame frame, Engine engine) {
    return Optional.empty();
  }

  /** Notes that {@code method} is about to run in {@code frame}. Every framework is told. */
  default void enters(MethodSymbol method, Frame frame) {}

  /**
   * Returns the scope that the framework opens around {@code method}.
   *
   * @param frame the frame in which the method is about to run
   */
  default Optional<Frame.EnclosingScope> around(MethodSymbol method, Frame frame) {
    return Optional.empty();
  }

  /**
   * Returns whether the framework runs {@code method} on another thread, so that a call of it
   * returns before.
   *
   * @param self the object that it is called on
   * @param frame the frame of the caller
   */
  default boolean runsElsewhere(MethodSymbol method, AbstractValue self, Frame frame) {
    return false;
  }

  /**
   * Returns the method of a proxy that a call of {@code method} runs instead.
   *
   * @param frame the frame of the caller
   */
  default Optional<MethodSymbol> proxyOf(MethodSymbol method, Site call, Frame frame) {
    return Optional.empty();
  }

  /** Returns whether {@code type} is the class of a bean, of which a container makes one object. */
  default boolean manages(TypeSymbol type) {
    return false;
  }

  /** Returns the method of the application that makes the bean of the class {@code type}. */
  default Optional<MethodSymbol> makerOf(TypeSymbol type) {
    return Optional.empty();
  }

  /**
   * Returns the classes of the objects on which a container runs the methods of {@code type}, if it
   * makes objects of subclasses. The result is empty if it makes one of {@code type} itself.
   */
  default List<TypeSymbol> heirsOf(TypeSymbol type) {
    return List.of();
  }

  /**
   * Returns whether each of several {@linkplain #heirsOf heirs} may make its own object with {@code
   * method}, so that one call of it does not show them all.
   */
  default boolean runsPerHeir(MethodSymbol method) {
    return false;
  }

  /** Returns whether it is known that neither the framework nor any code calls {@code method}. */
  default boolean neverRuns(MethodSymbol method) {
    return false;
  }

  /** Returns whether it is known that no object of {@code type} exists. */
  default boolean neverCreates(TypeSymbol type) {
    return false;
  }

  /** Returns whether the bean of the class {@code type} is known to have this name. */
  default boolean isNamed(TypeSymbol type, String name) {
    return false;
  }

  /**
   * Returns those among the implementations of one type that no setting switches on, provided that
   * another is there in their place.
   *
   * @param frame where one of them is called
   */
  default List<TypeSymbol> unselected(List<TypeSymbol> rivals, Frame frame) {
    return List.of();
  }

  /** Returns whether no application has objects of both classes. */
  default boolean areAlternatives(TypeSymbol one, TypeSymbol other) {
    return false;
  }

  /** Does what the framework does when a call of a library has returned. */
  default void afterCall(Invocation call) {}

  /** Returns whether the framework fills objects of {@code type} with configuration. */
  default boolean fills(TypeSymbol type) {
    return false;
  }

  /**
   * Writes into the fields of {@code object} what the framework takes from the configuration.
   *
   * @param object an object of {@code type} that was just constructed
   */
  default void fill(AbstractValue object, TypeSymbol type, State state) {}

  /** Returns the simple names of the framework's annotations that play {@code role}. */
  default Set<String> annotations(AnnotationRole role) {
    return Set.of();
  }
}
