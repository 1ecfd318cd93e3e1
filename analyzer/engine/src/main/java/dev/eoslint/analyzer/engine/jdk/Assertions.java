package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import java.util.Optional;
import java.util.Set;

/**
 * Models the assertion methods of Spring, Guava and Commons Lang, such as {@code
 * Preconditions.checkState(!seen)}. They guard the code after them as an {@code if} with a {@code
 * throw} does.
 */
final class Assertions implements LibrarySemantics {
  private static final Set<String> TYPES =
      Set.of(
          "org.springframework.util.Assert",
          "com.google.common.base.Preconditions",
          "org.apache.commons.lang3.Validate");
  private static final Set<String> METHODS =
      Set.of("isTrue", "state", "checkState", "checkArgument");

  @Override
  public boolean concerns(String type, String method) {
    return TYPES.contains(type) && METHODS.contains(method);
  }

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    call.engine().decided(call.site(), call.argumentOrOpaque(0), true, call.state());
    return Optional.empty();
  }
}
