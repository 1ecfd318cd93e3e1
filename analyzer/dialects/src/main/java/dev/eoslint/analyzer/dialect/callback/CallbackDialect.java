package dev.eoslint.analyzer.dialect.callback;

import dev.eoslint.analyzer.dialect.spi.Dialect;
import dev.eoslint.analyzer.dialect.spi.DialectSession;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;

/** Follows the callbacks that libraries run on the calling thread, and so in its transaction. */
public final class CallbackDialect implements Dialect {
  @Override
  public DialectSession open(ModuleContext module) {
    return DialectSession.of(new ResilienceSemantics(), new CallbackSemantics());
  }
}
