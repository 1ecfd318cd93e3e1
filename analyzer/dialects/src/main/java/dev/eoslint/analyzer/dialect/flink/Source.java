package dev.eoslint.analyzer.dialect.flink;

import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.FrameworkDefault;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Optional;

/**
 * A Kafka source of any of Flink's APIs.
 *
 * @param resumesFromGroup whether it starts from the group's offsets when there is no checkpoint
 * @param endless whether it is certainly unbounded
 * @param autoCommit its {@code enable.auto.commit}, which checkpoints may override
 * @param skipsMalformed the option with which its format drops what it cannot parse
 */
record Source(
    Site creation,
    ClientConfig config,
    List<Value> topics,
    List<Value> patterns,
    boolean resumesFromGroup,
    boolean endless,
    Optional<Setting> autoCommit,
    Optional<Setting> skipsMalformed) {

  static final String AUTO_COMMIT = "enable.auto.commit";

  /** Source: {@code KafkaSourceBuilder.parseAndSetRequiredProperties}. */
  static final List<FrameworkDefault> DEFAULTS =
      List.of(new FrameworkDefault(AUTO_COMMIT, "false", "Flink turns auto-commit off"));

  ClientFact consumer() {
    ClientFact consumer = new ClientFact(creation, Framework.FLINK, List.of(config));
    topics.forEach(consumer::addTopic);
    patterns.forEach(consumer::addTopicPattern);
    consumer.markReading();
    if (!resumesFromGroup) {
      consumer.markKeepingPositions();
    }
    return consumer;
  }
}
