package dev.eoslint.oracle.runner;

import dev.eoslint.oracle.program.Event;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** A broker in memory. */
final class MemoryBroker implements Broker {

  private final Map<TopicPartition, OffsetAndMetadata> committed = new HashMap<>();
  private final List<Map.Entry<String, String>> visible = new ArrayList<>();

  @Override
  public Member join() {
    return new MemoryMember(MemoryBroker::input, committed);
  }

  @Override
  public Writer writer(boolean transactional) {
    return new MemoryWriter(transactional);
  }

  @Override
  public List<String> read(String topic) {
    return visible.stream().filter(e -> e.getKey().equals(topic)).map(Map.Entry::getValue).toList();
  }

  private static List<ConsumerRecord<String, String>> input(TopicPartition partition) {
    List<ConsumerRecord<String, String>> log = new ArrayList<>();
    for (Event event : Event.ALL) {
      if (event.partition() == partition.partition()) {
        String value = String.valueOf(event.amount());
        log.add(
            new ConsumerRecord<>(Event.TOPIC, event.partition(), log.size(), event.id(), value));
      }
    }
    return log;
  }

  private final class MemoryWriter implements Writer {
    private final boolean transactional;
    private final List<Map.Entry<String, String>> open = new ArrayList<>();
    private final Map<TopicPartition, OffsetAndMetadata> openOffsets = new HashMap<>();

    MemoryWriter(boolean transactional) {
      this.transactional = transactional;
    }

    @Override
    public void begin() {
      open.clear();
      openOffsets.clear();
    }

    @Override
    public void write(String topic, String value) {
      (transactional ? open : visible).add(Map.entry(topic, value));
    }

    @Override
    public void addOffsets(
        Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata group) {
      openOffsets.putAll(offsets);
    }

    @Override
    public void end(boolean commit) {
      if (commit) {
        visible.addAll(open);
        committed.putAll(openOffsets);
      }
    }

    @Override
    public void close() {
      // What is not committed goes with this object.
    }
  }
}
