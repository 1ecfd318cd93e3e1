package dev.eoslint.oracle.runner;

import dev.eoslint.oracle.program.Event;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.springframework.kafka.retrytopic.RetryTopicHeaders;

/** The retry and dead-letter topics of one run, for the containers that read them. */
final class RetryLogs {
  private final Map<TopicPartition, List<ConsumerRecord<String, String>>> logs = new HashMap<>();
  private final Map<TopicPartition, OffsetAndMetadata> committed = new HashMap<>();

  /** Keeps a record if it is for one of these topics. It is due at once. */
  void offer(ProducerRecord<String, String> sent) {
    if (sent.topic().startsWith(Event.TOPIC + "-")) {
      int partition = Objects.requireNonNullElse(sent.partition(), 0);
      List<ConsumerRecord<String, String>> log =
          logs.computeIfAbsent(
              new TopicPartition(sent.topic(), partition), absent -> new ArrayList<>());
      ConsumerRecord<String, String> record =
          new ConsumerRecord<>(sent.topic(), partition, log.size(), sent.key(), sent.value());
      sent.headers().forEach(record.headers()::add);
      record.headers().remove(RetryTopicHeaders.DEFAULT_HEADER_BACKOFF_TIMESTAMP);
      log.add(record);
    }
  }

  boolean hasRecords(String topic) {
    return logs.keySet().stream().anyMatch(partition -> partition.topic().equals(topic));
  }

  Broker.Member join() {
    return new MemoryMember(partition -> logs.getOrDefault(partition, List.of()), committed);
  }
}
