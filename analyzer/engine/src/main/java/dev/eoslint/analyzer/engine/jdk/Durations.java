package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Scalars;
import dev.eoslint.analyzer.engine.state.State;
import java.math.BigInteger;
import java.util.Optional;

/**
 * Reads the length of an abstract {@code java.time.Duration} value where it is known, so that
 * library models can judge timeouts such as {@code Duration.ofSeconds(5)}.
 */
public final class Durations {

  /** Attribute of a duration: its length. */
  static final String NANOSECONDS = "nanoseconds";

  private Durations() {}

  /** Returns whether {@code value} is certainly no time at all: a duration or a number. */
  public static boolean isZero(AbstractValue value, State state) {
    Optional<String> length = state.attribute(value, NANOSECONDS).flatMap(AbstractValue::text);
    return length.or(value::text).filter("0"::equals).isPresent();
  }

  /** Returns the milliseconds of {@code value} if it is a known duration, and else the value. */
  public static AbstractValue inMilliseconds(AbstractValue value, State state) {
    return state
        .attribute(value, NANOSECONDS)
        .filter(length -> length.text().isPresent())
        .map(length ->
            Scalars.part(
                length,
                new BigInteger(length.text().orElseThrow())
                    .divide(BigInteger.valueOf(1_000_000))
                    .toString()))
        .orElse(value);
  }
}
