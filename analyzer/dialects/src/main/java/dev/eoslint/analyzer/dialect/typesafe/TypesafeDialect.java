package dev.eoslint.analyzer.dialect.typesafe;

import dev.eoslint.analyzer.dialect.spi.Dialect;
import dev.eoslint.analyzer.dialect.spi.DialectSession;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;

/** Typesafe Config. */
public final class TypesafeDialect implements Dialect {
  @Override
  public DialectSession open(ModuleContext module) {
    return DialectSession.of(new ConfigSemantics(module.configurations()));
  }
}
