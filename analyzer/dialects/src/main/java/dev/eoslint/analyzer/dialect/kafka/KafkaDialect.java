package dev.eoslint.analyzer.dialect.kafka;

import dev.eoslint.analyzer.dialect.kafka.offsets.OffsetOwners;
import dev.eoslint.analyzer.dialect.kafka.transaction.UnvisitedCalls;
import dev.eoslint.analyzer.dialect.spi.Dialect;
import dev.eoslint.analyzer.dialect.spi.DialectSession;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spi.Triggers;
import dev.eoslint.analyzer.engine.spi.FrameworkModel;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import java.util.List;

/** The producers and consumers of kafka-clients. */
public final class KafkaDialect implements Dialect {
  @Override
  public Triggers triggers() {
    return Triggers.listed("kafka");
  }

  @Override
  public DialectSession open(ModuleContext module) {
    return new Session(module);
  }

  private record Session(ModuleContext module) implements DialectSession {
    @Override
    public List<LibrarySemantics> semantics() {
      return List.of(new KafkaClientSemantics(module.constants(), module.facts()));
    }

    @Override
    public List<FrameworkModel> frameworks() {
      return List.of(new ClientBeans(module), new SettingsBeans(module.project()));
    }

    @Override
    public void finish() {
      new OffsetOwners(module.facts()).joinRemaining();
      UnvisitedCalls.note(module.project(), module.facts());
    }
  }
}
