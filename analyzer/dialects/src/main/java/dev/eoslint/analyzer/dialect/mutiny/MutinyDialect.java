package dev.eoslint.analyzer.dialect.mutiny;

import dev.eoslint.analyzer.dialect.spi.Dialect;
import dev.eoslint.analyzer.dialect.spi.DialectSession;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;

/** Mutiny, the reactive library of Quarkus. It precedes the dialects whose calls return a Uni. */
public final class MutinyDialect implements Dialect {
  @Override
  public DialectSession open(ModuleContext module) {
    return DialectSession.of(new MutinySemantics(module.facts()));
  }
}
