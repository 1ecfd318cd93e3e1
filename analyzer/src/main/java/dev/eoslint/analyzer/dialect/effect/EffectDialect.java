package dev.eoslint.analyzer.dialect.effect;

import dev.eoslint.analyzer.dialect.effect.catalogue.Catalogue;
import dev.eoslint.analyzer.dialect.reactor.ReactiveSemantics;
import dev.eoslint.analyzer.dialect.spi.Dialect;
import dev.eoslint.analyzer.dialect.spi.DialectSession;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import java.util.function.Supplier;

/** Calls that reach outside Kafka: requests, database writes, mail. */
public final class EffectDialect implements Dialect {
  private final Supplier<Catalogue> catalogue;

  /** Takes the table of library calls, with the clients that the settings declare. */
  public EffectDialect(Supplier<Catalogue> catalogue) {
    this.catalogue = catalogue;
  }

  @Override
  public DialectSession open(ModuleContext module) {
    EffectSemantics effects =
        new EffectSemantics(new EffectPlacement(module.facts()), module.project(), catalogue.get());
    // A reactive client sends its request on subscription, which only Reactor's semantics see.
    return DialectSession.of(new ReactiveSemantics(effects), effects);
  }
}
