package dev.eoslint.analyzer.dialect.timing;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.source.Numerals;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Reads times that code gives as numbers, units and durations. */
final class Milliseconds {

  private Milliseconds() {}

  /** Returns a time in milliseconds, given as a number or as a {@code Duration}. */
  static Optional<Long> of(AbstractValue value, State state) {
    return number(value)
        .or(() ->
            state
                .attribute(value, "nanoseconds")
                .flatMap(Milliseconds::number)
                .map(TimeUnit.NANOSECONDS::toMillis));
  }

  /** Returns a time in milliseconds, given as a number and a unit. */
  static Optional<Long> of(AbstractValue amount, AbstractValue unit) {
    return unit(unit).flatMap(each -> number(amount).map(each::toMillis));
  }

  /** Returns the unit that {@code value} is. */
  static Optional<TimeUnit> unit(AbstractValue value) {
    return value
        .text()
        .flatMap(text ->
            Arrays.stream(TimeUnit.values()).filter(each -> each.name().equals(text)).findFirst());
  }

  private static Optional<Long> number(AbstractValue value) {
    return value
        .text()
        .map(text -> text.replaceFirst("[.]0$", ""))
        .filter(text -> Numerals.hasDigits(text, 15))
        .map(Long::valueOf);
  }
}
