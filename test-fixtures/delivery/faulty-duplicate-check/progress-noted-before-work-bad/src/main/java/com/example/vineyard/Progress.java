package com.example.vineyard;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

class Progress implements ConsumerRebalanceListener {
  private final Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
  private final Consumer<?, ?> consumer;

  Progress(Consumer<?, ?> consumer) {
    this.consumer = consumer;
  }

  void note(ConsumerRecord<?, ?> record) {
    offsets.put(new TopicPartition(record.topic(), record.partition()), new OffsetAndMetadata(record.offset() + 1));
  }

  void commit() {
    if (!offsets.isEmpty()) {
      consumer.commitSync(offsets);
      offsets.clear();
    }
  }

  @Override
  public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
    commit();
  }

  @Override
  public void onPartitionsLost(Collection<TopicPartition> partitions) {
    offsets.keySet().removeAll(partitions);
  }

  @Override
  public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}
}
