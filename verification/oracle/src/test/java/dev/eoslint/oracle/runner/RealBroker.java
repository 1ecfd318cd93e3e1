package dev.eoslint.oracle.runner;

import dev.eoslint.oracle.program.Event;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** One run on a Kafka broker, with Kafka's clients and a group of its own. */
final class RealBroker implements Broker {

  private static final String OUTPUT = "output";
  private static final Duration POLL = Duration.ofMillis(20);
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private final String servers;
  private final String run = UUID.randomUUID().toString();

  RealBroker(String servers) {
    this.servers = servers;
  }

  /** Creates the topics that all runs share, and writes the input. */
  static void prepare(String servers) throws InterruptedException, ExecutionException {
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers))) {
      admin
          .createTopics(
              List.of(
                  new NewTopic(Event.TOPIC, PARTITIONS.size(), (short) 1),
                  new NewTopic(OUTPUT, 1, (short) 1)))
          .all()
          .get();
    }
    try (Producer<String, String> producer = new RealBroker(servers).producer(false)) {
      for (Event event : Event.ALL) {
        String value = String.valueOf(event.amount());
        producer
            .send(new ProducerRecord<>(Event.TOPIC, event.partition(), event.id(), value))
            .get();
      }
    }
  }

  @Override
  public Member join() {
    return new RealMember();
  }

  @Override
  public Writer writer(boolean transactional) {
    return new RealWriter(transactional);
  }

  @Override
  public List<String> read(String topic) {
    // A reader gets to this record only after every earlier transaction has ended.
    String end = UUID.randomUUID().toString();
    Writer writer = writer(false);
    writer.write(end, "");
    writer.close();
    List<String> values = new ArrayList<>();
    Instant deadline = Instant.now().plus(PATIENCE);
    try (Consumer<String, String> consumer = consumer(end)) {
      consumer.assign(List.of(new TopicPartition(OUTPUT, 0)));
      while (true) {
        for (ConsumerRecord<String, String> record : poll(consumer, deadline)) {
          if (record.key().equals(run + end)) {
            return values;
          }
          if (record.key().equals(run + topic)) {
            values.add(record.value());
          }
        }
      }
    }
  }

  private static ConsumerRecords<String, String> poll(
      Consumer<String, String> consumer, Instant deadline) {
    if (Instant.now().isAfter(deadline)) {
      throw new AssertionError("The broker does not deliver.");
    }
    return consumer.poll(POLL);
  }

  private Consumer<String, String> consumer(String group) {
    return new KafkaConsumer<>(
        Map.of(
            "bootstrap.servers", servers,
            "group.id", group,
            "enable.auto.commit", "false",
            "auto.offset.reset", "earliest",
            "isolation.level", "read_committed",
            "fetch.max.wait.ms", "5",
            "retry.backoff.ms", "5",
            "enable.metrics.push", "false"),
        new StringDeserializer(),
        new StringDeserializer());
  }

  private Producer<String, String> producer(boolean transactional) {
    Map<String, Object> settings =
        new HashMap<>(
            Map.of("bootstrap.servers", servers, "linger.ms", "0", "retry.backoff.ms", "5"));
    if (transactional) {
      settings.put("transactional.id", UUID.randomUUID().toString());
    }
    return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
  }

  private final class RealMember implements Member {
    private final Consumer<String, String> consumer = consumer(run);
    private final Map<TopicPartition, Long> ends;

    RealMember() {
      consumer.subscribe(List.of(Event.TOPIC));
      Instant deadline = Instant.now().plus(PATIENCE);
      while (consumer.assignment().isEmpty()) {
        ConsumerRecords<String, String> early = poll(consumer, deadline);
        early.partitions().forEach(p -> consumer.seek(p, early.records(p).get(0).offset()));
      }
      ends = consumer.endOffsets(PARTITIONS);
    }

    /** Cuts the polls to the size of the stand-in's, so that the steps have the same numbers. */
    @Override
    public List<ConsumerRecord<String, String>> fetch(TopicPartition partition) {
      long from = position(partition);
      long to = Math.min(from + FETCH_SIZE, Objects.requireNonNull(ends.get(partition)));
      consumer.pause(PARTITIONS);
      consumer.resume(List.of(partition));
      List<ConsumerRecord<String, String>> records = new ArrayList<>();
      Instant deadline = Instant.now().plus(PATIENCE);
      while (position(partition) < to) {
        records.addAll(poll(consumer, deadline).records(partition));
      }
      consumer.seek(partition, to);
      return records.stream().filter(record -> record.offset() < to).toList();
    }

    @Override
    public long position(TopicPartition partition) {
      return consumer.position(partition);
    }

    @Override
    public void seek(TopicPartition partition, long offset) {
      consumer.seek(partition, offset);
    }

    @Override
    public void commit(Map<TopicPartition, OffsetAndMetadata> offsets) {
      consumer.commitSync(offsets);
    }

    @Override
    public Map<TopicPartition, OffsetAndMetadata> committed() {
      Map<TopicPartition, OffsetAndMetadata> committed =
          new HashMap<>(consumer.committed(Set.copyOf(PARTITIONS)));
      committed.values().removeIf(Objects::isNull);
      return committed;
    }

    @Override
    public ConsumerGroupMetadata groupMetadata() {
      return consumer.groupMetadata();
    }

    @Override
    public void leave() {
      consumer.close();
    }
  }

  private final class RealWriter implements Writer {
    private final Producer<String, String> producer;

    RealWriter(boolean transactional) {
      producer = producer(transactional);
      if (transactional) {
        producer.initTransactions();
      }
    }

    @Override
    public void begin() {
      producer.beginTransaction();
    }

    @Override
    public void write(String topic, String value) {
      try {
        producer.send(new ProducerRecord<>(OUTPUT, run + topic, value)).get();
      } catch (InterruptedException | ExecutionException e) {
        throw new AssertionError(e);
      }
    }

    @Override
    public void addOffsets(
        Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata group) {
      producer.sendOffsetsToTransaction(offsets, group);
    }

    @Override
    public void end(boolean commit) {
      if (commit) {
        producer.commitTransaction();
      } else {
        producer.abortTransaction();
      }
    }

    @Override
    public void close() {
      producer.close();
    }
  }
}
