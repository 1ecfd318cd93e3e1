package dev.eoslint.analyzer.dialect.timing;

import dev.eoslint.analyzer.dialect.spi.Dialect;
import dev.eoslint.analyzer.dialect.spi.DialectSession;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import java.util.List;

/** Calls of any library that make a transaction take long. */
public final class TimingDialect implements Dialect {
  @Override
  public DialectSession open(ModuleContext module) {
    return new Session(new WaitSemantics(module.facts()), new PeriodicCommits(module.facts()));
  }

  private record Session(WaitSemantics waits, PeriodicCommits timers) implements DialectSession {
    @Override
    public List<LibrarySemantics> semantics() {
      return List.of(waits, timers);
    }

    @Override
    public void finish() {
      timers.finish();
    }
  }
}
