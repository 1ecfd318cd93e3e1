package dev.eoslint.analyzer.dialect.effect;

import dev.eoslint.analyzer.dialect.effect.call.EffectReporter;
import dev.eoslint.analyzer.dialect.effect.idempotency.DeduplicationStore;
import dev.eoslint.analyzer.dialect.effect.idempotency.IdempotencyNames;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Classes outside of the project whose name or method says that they remember what was handled: an
 * effect that depends on their answer is taken to be guarded.
 */
final class NamedMemories implements LibrarySemantics {

  private final Map<String, Boolean> judged = new HashMap<>();

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    boolean outside =
        invocation
            .type()
            .filter(type -> !type.name().startsWith("java."))
            .filter(NamedMemories::isOutside)
            .isPresent();
    if (!outside || invocation.receiver().isEmpty() || !isNamed(invocation)) {
      return Optional.empty();
    }
    return Optional.of(
        DeduplicationStore.asked(
            invocation.derivedResult(),
            "'%s' asks".formatted(EffectReporter.callOf(invocation)),
            true,
            Optional.empty(),
            invocation));
  }

  private static boolean isOutside(JavaType type) {
    return type.symbol()
        .map(symbol -> symbol.declaration().kind() == TypeDeclaration.Kind.INTERFACE)
        .orElse(true);
  }

  private boolean isNamed(Invocation invocation) {
    return invocation.type().filter(type -> isMemory(type.simpleName())).isPresent()
        || isMemory(invocation.method());
  }

  private boolean isMemory(String name) {
    return judged.computeIfAbsent(name, IdempotencyNames::isMemory);
  }
}
