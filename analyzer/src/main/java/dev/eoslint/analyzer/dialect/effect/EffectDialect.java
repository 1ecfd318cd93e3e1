package dev.eoslint.analyzer.dialect.effect;

import dev.eoslint.analyzer.dialect.reactor.ReactiveSemantics;
import dev.eoslint.analyzer.dialect.spi.Dialect;
import dev.eoslint.analyzer.dialect.spi.DialectSession;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;

/** Calls that reach outside Kafka: requests, database writes, mail. */
public final class EffectDialect implements Dialect {
  @Override
  public DialectSession open(ModuleContext module) {
    EffectSemantics effects =
        new EffectSemantics(
            new EffectPlacement(module.facts()), module.project(), module.libraries().effects());
    // A reactive client sends its request on subscription, which only Reactor's semantics see.
    return DialectSession.of(new ReactiveSemantics(effects), effects);
  }
}
