package dev.eoslint.analyzer.dialect.effect;

import dev.eoslint.analyzer.dialect.effect.call.EffectReporter;
import dev.eoslint.analyzer.dialect.effect.catalogue.Catalogue;
import dev.eoslint.analyzer.dialect.effect.guard.StoreLog;
import dev.eoslint.analyzer.dialect.reactor.ReactiveSemantics;
import dev.eoslint.analyzer.dialect.spi.Dialect;
import dev.eoslint.analyzer.dialect.spi.DialectSession;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import java.util.List;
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
    EffectPlacement placement = new EffectPlacement(module.facts());
    EffectReporter reporter = new EffectReporter(placement);
    LibrarySemantics effects =
        EffectSemantics.of(
            reporter,
            module.project(),
            catalogue.get(),
            module.modules().dependenciesOf(module.unit().main())::version);
    // A reactive client sends its request on subscription, which only Reactor's semantics see.
    List<LibrarySemantics> semantics =
        List.of(
            new ReactiveSemantics(effects),
            effects,
            new StoreLog(module.facts(), reporter.ledger()));
    return new DialectSession() {
      @Override
      public List<LibrarySemantics> semantics() {
        return semantics;
      }

      @Override
      public void finish() {
        placement.finish();
      }
    };
  }
}
