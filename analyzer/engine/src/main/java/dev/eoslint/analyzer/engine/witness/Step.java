package dev.eoslint.analyzer.engine.witness;

import dev.eoslint.analyzer.model.Site;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * One event on a recorded path ({@link PathTrace}) that bears on whether a real run can take the
 * path, such as a typestate transition, the outcome of a branch, or an exception.
 */
public sealed interface Step {
  /** A call has put the object into a new state, whatever state it had before. */
  record Transition(Origin origin) implements Step {}

  /** One outcome of a condition that can have both. */
  record Branch(Condition condition, boolean outcome) implements Step {}

  /** The first round of a loop, which shows that its collection is not empty. */
  record Entered(Condition loop) implements Step {}

  /**
   * A test of a loop after a round.
   *
   * @param mayMirror whether the loop may go on in some states of the object and end in the others
   */
  record Repeated(Condition loop, boolean outcome, BooleanSupplier mayMirror) implements Step {}

  /** The protocol forbids this call, so a real run does not get past it. */
  record Mistake(Site call) implements Step {}

  /** A call has thrown. */
  record Failure(boolean known) implements Step {}

  /** A handler for one kind of exception shows that some call before it can throw that kind. */
  record ExpectedFailure() implements Step {}

  /** A handler runs, which may change {@code variables} to tell later code of the failure. */
  record Handler(Supplier<Set<String>> variables) implements Step {}

  /** A handler has called a library, which may have thrown or stopped the program's work. */
  record UnseenReaction() implements Step {}

  /** A library has been given the condition, and may throw unless it holds. */
  record Asserted(Condition condition) implements Step {}

  /** Nothing shows that a run takes this path, as when a loop has no round. */
  record Doubt() implements Step {}
}
