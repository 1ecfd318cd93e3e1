package dev.eoslint.analyzer.engine.spi;

import dev.eoslint.analyzer.engine.typestate.Typestate;
import java.util.Optional;
import java.util.function.Function;

/**
 * One way in which a library call can fail, as its model declares it: the exception that it throws,
 * and the typestate that it leaves its receiver in. The interpreter follows an exceptional path for
 * each.
 *
 * @param exception qualified name of the class of the exception
 * @param effect maps the receiver's typestate before the call to that after the failure; empty when
 *     the call cannot fail like this in that typestate
 * @param cause what causes the exception, if the library tells
 * @param observed whether the library is known to fail like this, and is not just said to
 */
public record Failure(
    String exception,
    Function<Typestate, Optional<Typestate>> effect,
    Optional<Cause> cause,
    boolean observed) {

  /** The exception of a failure of which nothing is known. */
  public static final String ANYTHING = "java.lang.Throwable";

  /** An exception that no method has to declare. */
  public static final String UNCHECKED = "java.lang.RuntimeException";

  /** Creates a failure of whose cause nothing is known. */
  public Failure(String exception, Function<Typestate, Optional<Typestate>> effect) {
    this(exception, effect, Optional.empty(), true);
  }

  /** Returns this failure with its cause. */
  public Failure with(Cause known) {
    return new Failure(exception, effect, Optional.of(known), observed);
  }

  /** Returns this failure as one that code prepares for, but that proves nothing. */
  public Failure unobserved() {
    return new Failure(exception, effect, cause, false);
  }

  /** Returns a failure that leaves its receiver as it was. */
  public static Failure of(String exception) {
    return new Failure(exception, Optional::of);
  }
}
