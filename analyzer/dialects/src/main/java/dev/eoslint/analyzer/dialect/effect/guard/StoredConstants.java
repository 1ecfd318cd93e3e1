package dev.eoslint.analyzer.dialect.effect.guard;

import dev.eoslint.analyzer.checker.program.WriteDetails;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Scalars;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.State;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Tells the constants that a write stores, such as a status. */
public final class StoredConstants {

  private StoredConstants() {}

  /** Returns the name of an enum constant, a boolean or a string. */
  public static Optional<String> of(AbstractValue value, State state) {
    return state
        .object(value, Instance.class)
        .flatMap(Instance::constant)
        .orElse(value)
        .text()
        .filter(text -> !Scalars.isNumber(text));
  }

  /** Returns the details of a write that sets these columns, or any if none is known. */
  public static WriteDetails setting(Map<String, Optional<String>> columns) {
    return WriteDetails.NONE.setting(
        columns.isEmpty()
            ? Map.of(WriteDetails.ANY_COLUMN, Optional.empty())
            : columns.entrySet().stream()
                .collect(
                    Collectors.toMap(
                        column -> WriteDetails.columnName(column.getKey()),
                        Map.Entry::getValue,
                        (first, second) -> Optional.empty())));
  }
}
