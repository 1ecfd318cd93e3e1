package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.dialect.delivery.DeliveryDialect;
import dev.eoslint.analyzer.dialect.effect.EffectDialect;
import dev.eoslint.analyzer.dialect.inject.InjectDialect;
import dev.eoslint.analyzer.dialect.kafka.KafkaDialect;
import dev.eoslint.analyzer.dialect.spi.Dialect;
import dev.eoslint.analyzer.dialect.spi.Triggers;
import dev.eoslint.analyzer.dialect.spring.SpringDialect;
import dev.eoslint.analyzer.dialect.streams.StreamsDialect;
import dev.eoslint.analyzer.dialect.timing.TimingDialect;
import dev.eoslint.analyzer.dialect.topic.TopicDialect;
import java.util.List;

/** The frameworks and libraries that eoslint understands. */
final class Dialects {
  /** If two of them model the same call, the earlier one decides. */
  static final List<Dialect> BUILT_IN =
      List.of(
          new TimingDialect(),
          new StreamsDialect(),
          new KafkaDialect(),
          new SpringDialect(),
          new InjectDialect(),
          new TopicDialect(),
          new EffectDialect(),
          new DeliveryDialect());

  private Dialects() {}

  static Triggers triggers(List<Dialect> dialects) {
    return dialects.stream().map(Dialect::triggers).reduce(Triggers.NONE, Triggers::and);
  }
}
