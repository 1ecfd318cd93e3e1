package dev.eoslint.analyzer.engine.spi;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Optional;

/**
 * Describes a call that the interpreter neither enters nor has a model for, because its code is
 * missing or past a limit. Dialects are told of it, and record it as unseen work, a possible write
 * or a coverage gap.
 *
 * @param type the type that it is made on; absent when that is unknown
 * @param receiver the object that it is made on; absent or the null value for static calls and
 *     constructors
 */
public record UnfollowedCall(
    Reason reason,
    Site site,
    Optional<JavaType> type,
    Optional<AbstractValue> receiver,
    String method,
    List<AbstractValue> arguments,
    State state,
    Frame frame) {

  /** Why the code does not run. */
  public enum Reason {
    /** It is in a library, or the implementation is not known. */
    NOT_IN_VIEW,
    /** It is in the project, but lies too deep, takes too long or cannot be parsed. */
    PAST_A_LIMIT
  }
}
