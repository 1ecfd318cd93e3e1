package dev.eoslint.analyzer.engine.spi;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import java.util.Optional;

/**
 * A library model that only observes the interpreted code, and leaves the results of all calls to
 * other models.
 */
public interface CallObserver extends LibrarySemantics {

  @Override
  default Optional<AbstractValue> call(Invocation invocation) {
    return Optional.empty();
  }
}
