package dev.eoslint.analyzer.engine.spi;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.AbstractValue.Opaque;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Optional;
import java.util.Set;

/**
 * A hook with which a library model does taint tracking through opaque objects, whose fields the
 * abstract heap does not hold. On field reads, unknown calls and arithmetic, a tracker labels the
 * value by adding sources to it, and recognizes its labels wherever the value flows.
 */
public interface FlowTracker {

  /** Returns the labels of the value that is read from {@code owner.field}. */
  default Set<Integer> fieldRead(Opaque owner, String field, State state) {
    return Set.of();
  }

  /** Returns the labels of what is read from {@code field} when its value is not known. */
  default Set<Integer> unknownRead(TypeSymbol.FieldSymbol field, Engine engine, State state) {
    return Set.of();
  }

  /** Returns the result of a call that no code and no semantics answer, labelled if need be. */
  default AbstractValue unknownResult(Invocation call, AbstractValue result) {
    return result;
  }

  /** As {@link #unknownResult}, for a call that a library model has answered. */
  default AbstractValue modelledResult(Invocation call, AbstractValue result) {
    return result;
  }

  /** Returns the labels of what is read from a field that all code only steps. */
  default Set<Integer> counterRead(TypeSymbol.FieldSymbol field, State state, Frame frame) {
    return Set.of();
  }

  /** Returns the labels of the result of an arithmetic operator. */
  default Set<Integer> computed(AbstractValue result, State state) {
    return Set.of();
  }

  /** Returns the result of {@code left == right}, if branches on it are to be recorded. */
  default Optional<AbstractValue> compared(AbstractValue left, AbstractValue right, State state) {
    return Optional.empty();
  }

  /**
   * Sees an assignment to a field of an opaque object.
   *
   * @param assignment the assignment as a call: the method is the field, the argument is the value
   */
  default void fieldWritten(Invocation assignment) {}

  /** Sees an assignment to an element of an array, as a call of {@code set} with the value. */
  default void elementWritten(Invocation assignment) {}
}
