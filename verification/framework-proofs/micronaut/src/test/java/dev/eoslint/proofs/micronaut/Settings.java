package dev.eoslint.proofs.micronaut;

import io.micronaut.configuration.kafka.annotation.KafkaListener;
import io.micronaut.configuration.kafka.annotation.OffsetStrategy;
import io.micronaut.configuration.kafka.annotation.Topic;
import io.micronaut.context.annotation.Property;
import io.micronaut.context.annotation.Requires;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.consumer.ConsumerInterceptor;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/** Listeners whose settings come from different places. */
public final class Settings {

  private Settings() {}

  /** Keeps all defaults. */
  @Requires(env = "settings")
  @KafkaListener("plain")
  public static class Plain {
    @Topic("settings")
    public void receive(String value) {}
  }

  /** Has a block of its own under its hyphenated name. */
  @Requires(env = "settings")
  @KafkaListener(
      groupId = "ownBlock",
      offsetStrategy = OffsetStrategy.SYNC,
      isolation = IsolationLevel.READ_COMMITTED,
      properties = @Property(name = "max.poll.records", value = "7"))
  public static class OwnBlock {
    @Topic("settings")
    public void receive(String value) {}
  }

  /** Records the settings of each consumer by its group. */
  public static class Probe implements ConsumerInterceptor<Object, Object> {

    public static final Map<String, Map<String, Object>> BY_GROUP = new ConcurrentHashMap<>();

    @Override
    public void configure(Map<String, ?> settings) {
      BY_GROUP.put(String.valueOf(settings.get("group.id")), new HashMap<>(settings));
    }

    @Override
    public ConsumerRecords<Object, Object> onConsume(ConsumerRecords<Object, Object> records) {
      return records;
    }

    @Override
    public void onCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {}

    @Override
    public void close() {}
  }
}
