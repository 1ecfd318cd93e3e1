package dev.eoslint.oracle.runner;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** A consumer of logs in memory. */
final class MemoryMember implements Broker.Member {
  private final Function<TopicPartition, List<ConsumerRecord<String, String>>> logs;
  private final Map<TopicPartition, OffsetAndMetadata> committed;
  private final Map<TopicPartition, Long> positions = new HashMap<>();

  MemoryMember(
      Function<TopicPartition, List<ConsumerRecord<String, String>>> logs,
      Map<TopicPartition, OffsetAndMetadata> committed) {
    this.logs = logs;
    this.committed = committed;
    committed.forEach((partition, offset) -> positions.put(partition, offset.offset()));
  }

  @Override
  public List<ConsumerRecord<String, String>> fetch(TopicPartition partition) {
    long from = position(partition);
    List<ConsumerRecord<String, String>> records =
        logs.apply(partition).stream().skip(from).limit(Broker.FETCH_SIZE).toList();
    seek(partition, from + records.size());
    return records;
  }

  @Override
  public long position(TopicPartition partition) {
    return positions.getOrDefault(partition, 0L);
  }

  @Override
  public void seek(TopicPartition partition, long offset) {
    positions.put(partition, offset);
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
