package dev.eoslint.analyzer.dialect.kafka;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Optional;

/** Kafka's own {@code Uuid}. */
final class UuidSemantics implements LibrarySemantics {
  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    return invocation.calls("org.apache.kafka.common.Uuid", "randomUuid")
        ? Optional.of(
            AbstractValue.of(new Value.Random("Uuid.randomUuid()", List.of(invocation.site()))))
        : Optional.empty();
  }
}
