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
    return new MemoryMember();
  }

  @Override
  public Writer writer(boolean transactional) {
    return new MemoryWriter(transactional);
  }

  @Override
  public List<String> read(String topic) {
    return visible.stream().filter(e -> e.getKey().equals(topic)).map(Map.Entry::getValue).toList();
  }

  private final class MemoryMember implements Member {
    private final long[] positions = new long[PARTITIONS.size()];

    MemoryMember() {
      committed.forEach((partition, offset) -> positions[partition.partition()] = offset.offset());
    }

    @Override
    public List<ConsumerRecord<String, String>> fetch(TopicPartition partition) {
      int number = partition.partition();
      List<Event> log = Event.ALL.stream().filter(event -> event.partition() == number).toList();
      List<ConsumerRecord<String, String>> records = new ArrayList<>();
      while (positions[number] < log.size() && records.size() < FETCH_SIZE) {
        long offset = positions[number]++;
        Event event = log.get((int) offset);
        String value = String.valueOf(event.amount());
        records.add(new ConsumerRecord<>(Event.TOPIC, number, offset, event.id(), value));
      }
      return records;
    }

    @Override
    public long position(TopicPartition partition) {
      return positions[partition.partition()];
    }

    @Override
    public void seek(TopicPartition partition, long offset) {
      positions[partition.partition()] = offset;
    }

    @Override
    public void commit(Map<TopicPartition, OffsetAndMetadata> offsets) {
      committed.putAll(offsets);
    }

    @Override
    public Map<TopicPartition, OffsetAndMetadata> committed() {
      return new HashMap<>(committed);
    }

    @Override
    @SuppressWarnings("removal") // Only a real consumer has another way to make one.
    public ConsumerGroupMetadata groupMetadata() {
      return new ConsumerGroupMetadata("billing");
    }

    @Override
    public void leave() {
      // The positions go with this object.
    }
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
