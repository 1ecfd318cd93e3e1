package dev.eoslint.analyzer.dialect.timing;

import dev.eoslint.analyzer.dialect.spi.Dialect;
import dev.eoslint.analyzer.dialect.spi.DialectSession;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;

/** Calls of any library that make a transaction take long. */
public final class TimingDialect implements Dialect {
  @Override
  public DialectSession open(ModuleContext module) {
    return DialectSession.of(new WaitSemantics(module.facts()));
  }
}
