package dev.eoslint.analyzer.dialect.delivery;

import dev.eoslint.analyzer.dialect.spi.Dialect;
import dev.eoslint.analyzer.dialect.spi.DialectSession;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.Trace;
import java.util.List;

/** Relates sends, database writes and acknowledgments to each other. Finishes after all others. */
public final class DeliveryDialect implements Dialect {

  @Override
  public DialectSession open(ModuleContext module) {
    return new Session(module);
  }

  private record Session(ModuleContext module) implements DialectSession {
    @Override
    public List<LibrarySemantics> semantics() {
      return List.of(new TraceSemantics(module.facts()));
    }

    @Override
    public void finish() {
      FactCollector facts = module.facts();
      Producers producers = new Producers(facts);
      for (Trace trace : facts.traces()) {
        new DatabaseHazards(trace, producers).find().forEach(facts::addHazard);
        new DependentSteps(trace, facts).find().forEach(facts::see);
        new StraySends(trace, producers).find().forEach(facts::addHazard);
      }
    }
  }
}
