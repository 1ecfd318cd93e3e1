package dev.eoslint.oracle.runner;

import dev.eoslint.oracle.program.Event;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** The state that Kafka keeps for one run: the input, one consumer group and the outputs. */
public interface Broker {

  List<TopicPartition> PARTITIONS =
      List.of(new TopicPartition(Event.TOPIC, 0), new TopicPartition(Event.TOPIC, 1));

  /** How many records of a partition a poll returns at most. */
  int FETCH_SIZE = 3;

  /** Returns the only member of the group, at the committed offsets. */
  Member join();

  Writer writer(boolean transactional);

  /** Returns the values that a consumer with {@code read_committed} gets. */
  List<String> read(String topic);

  /** A consumer that has all partitions. */
  interface Member {
    /** Returns the next records, and moves the position past them. */
    List<ConsumerRecord<String, String>> fetch(TopicPartition partition);

    long position(TopicPartition partition);

    void seek(TopicPartition partition, long offset);

    void commit(Map<TopicPartition, OffsetAndMetadata> offsets);

    Map<TopicPartition, OffsetAndMetadata> committed();

    ConsumerGroupMetadata groupMetadata();

    void leave();
  }

  /** A producer whose calls return when the broker has answered. */
  interface Writer {
    void begin();

    void write(String topic, String value);

    void addOffsets(Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata group);

    void end(boolean commit);

    void close();
  }
}
