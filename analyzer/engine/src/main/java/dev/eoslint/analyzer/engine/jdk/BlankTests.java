package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Scalars;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import java.util.Optional;
import java.util.Set;

/**
 * Evaluates emptiness tests such as {@code isEmpty()} and {@code StringUtils.hasText()} on strings
 * that are only partly known: {@code "orders-" + host} is not empty, whatever the host is.
 */
final class BlankTests implements LibrarySemantics {
  private static final Set<String> HELPERS = ApiTables.names("string-utilities");
  private static final Set<String> FOR_TEXT =
      Set.of("hasText", "hasLength", "isNotBlank", "isNotEmpty");
  private static final Set<String> FOR_NONE = Set.of("isEmpty", "isBlank", "isNullOrEmpty");

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    boolean asksForText = FOR_TEXT.contains(call.method());
    if (!asksForText && !FOR_NONE.contains(call.method())) {
      return Optional.empty();
    }
    boolean byHelper = HELPERS.contains(call.typeName());
    Optional<AbstractValue> tested = byHelper ? call.argument(0) : call.receiver();
    return tested
        .filter(text -> Scalars.hasText(text) || (byHelper && text instanceof AbstractValue.Null))
        .map(text ->
            AbstractValue.known(
                Boolean.toString(Scalars.hasText(text) == asksForText), call.site()));
  }
}
