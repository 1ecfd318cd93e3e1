package dev.eoslint.analyzer.dialect.topic;

import dev.eoslint.analyzer.dialect.spi.Dialect;
import dev.eoslint.analyzer.dialect.spi.DialectSession;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spi.Triggers;

/** Topics that code creates or configures, or names in a message header or an outbox row. */
public final class TopicDialect implements Dialect {
  @Override
  public Triggers triggers() {
    return Triggers.listed("topic");
  }

  @Override
  public DialectSession open(ModuleContext module) {
    return DialectSession.of(
        new TopicSemantics(module.facts()),
        new TopicHeaders(),
        new OutboxTopics(),
        new PatternSubscriptions(module.facts()));
  }
}
