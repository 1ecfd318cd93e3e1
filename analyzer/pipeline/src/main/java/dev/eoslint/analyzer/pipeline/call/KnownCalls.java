package dev.eoslint.analyzer.pipeline.call;

import dev.eoslint.analyzer.engine.record.Visit;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.Guesser;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;
import java.util.Optional;

/**
 * The interface through which the suspect pass, which reads only syntax, asks what a call does,
 * such as reading, writing, sending or committing. The answer is what the abstract interpreter has
 * seen there, or else a default.
 */
public interface KnownCalls {

  /** Returns the interpreter's visits of a call; none if it has not got there. */
  List<Visit> visitsOf(Site call, String method);

  /** Returns what the interpreter has seen a call do, if that bears on delivery. */
  Optional<Meaning> observed(Site call);

  /**
   * Returns what a call is taken to do whose code is not in the sources.
   *
   * @param visited whether the interpreter has got to it
   */
  Meaning assumed(OutwardCall call, boolean visited);

  /** Returns the work that such a call stands for if its result is a future or a publisher. */
  Optional<Meaning> ifAwaited(OutwardCall call);

  /** Returns whether a call is in dead code, and is to be followed with or without a record. */
  default boolean isSkipped(Site call) {
    return false;
  }

  /** Is told of each method that the pass follows a call into, before it walks that method. */
  default void enters(Site call, MethodSymbol method) {}

  /** Returns what notes the guesses from names at {@code place}. */
  default Guesser guesserAt(Site place) {
    return Guesser.SILENT;
  }

  /** The part that a call plays in delivery. */
  public enum Role {
    NONE,
    /** It reads or computes, so nothing is lost if it does not happen. */
    READ,
    /** It changes another system, and has done so when it returns. */
    WORK,
    /** It sends a record, and only its future or callback tells the outcome. */
    SEND,
    POLL,
    /** It commits offsets or acknowledges a record. */
    COMMIT,
    /** It seeks or rejects, so that the record is delivered again. */
    REWIND
  }

  /**
   * What a call does.
   *
   * @param name class and method, for people
   * @param basis a sentence on how that is known
   * @param failures what it throws in an outage; empty if the client is not known
   * @param stores whether a record that it is given counts as kept
   */
  public record Meaning(
      Role role, String name, String basis, List<String> failures, boolean stores) {

    /** A call that does not bear on delivery. */
    public static final Meaning NONE = of(Role.NONE, "", "");

    /** Returns the meaning of a call that is no work. */
    public static Meaning of(Role role, String name, String basis) {
      return new Meaning(role, name, basis, List.of(), false);
    }
  }

  /**
   * A call that leaves the sources.
   *
   * @param type that of the receiver, or the class of a static method
   * @param origin the class that answers for a receiver of unknown type, see {@link
   *     ReceiverClasses}
   * @param getsData whether an argument derives from a record
   * @param onData whether the receiver does
   * @param onCollaborator whether the receiver outlives the record, as an injected client does
   * @param onBlank whether the code has just made the receiver, with a constructor without
   *     arguments
   * @param dropped whether its result is not used
   */
  public record OutwardCall(
      Optional<JavaType> type,
      Optional<JavaType> origin,
      String method,
      int arguments,
      boolean getsData,
      boolean onData,
      boolean onCollaborator,
      boolean onBlank,
      boolean dropped,
      Guesser guesser) {

    /** Returns whether {@code guess} fits the name of its method. */
    public boolean is(Guess guess) {
      return guesser.matches(guess, method);
    }

    /** Returns class and method, for people. */
    public String name() {
      return type.map(known -> known.simpleName() + ".").orElse("") + method;
    }
  }
}
