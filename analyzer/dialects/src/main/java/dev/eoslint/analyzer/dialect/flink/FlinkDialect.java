package dev.eoslint.analyzer.dialect.flink;

import dev.eoslint.analyzer.dialect.spi.Dialect;
import dev.eoslint.analyzer.dialect.spi.DialectSession;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spi.Triggers;

/** Apache Flink. It must follow the effect dialect, whose effects it collects when it finishes. */
public final class FlinkDialect implements Dialect {

  @Override
  public Triggers triggers() {
    return Triggers.listed("flink");
  }

  @Override
  public DialectSession open(ModuleContext module) {
    return new FlinkSession(module);
  }
}
