package dev.eoslint.drills;

import dev.eoslint.drills.InconclusiveDrillError.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The drill's own clients. */
final class Cluster implements AutoCloseable {
  private final String servers;
  private final Map<String, Object> settings = new HashMap<>();
  private final Waiter waiter;
  private final Admin admin;

  Cluster(String servers, Map<String, Object> userSettings, Waiter waiter) {
    this.servers = servers;
    this.waiter = waiter;
    settings.putAll(userSettings);
    settings.put("bootstrap.servers", servers);
    admin = Admin.create(settings);
  }

  Admin admin() {
    return admin;
  }

  Waiter waiter() {
    return waiter;
  }

  /** Returns the hosts that the brokers advertise, which differ from the given one in a tunnel. */
  List<String> hosts() throws Exception {
    try {
      return waiter.answer(admin.describeCluster().nodes()).stream().map(Node::host).toList();
    } catch (TimeoutException | RetriableException silent) {
      throw new InconclusiveDrillError(
          Reason.COULD_NOT_RUN, "no broker answers at " + servers + ".", silent);
    }
  }

  /** Returns where the next record of each partition will be. */
  Map<TopicPartition, Long> endOffsets(String topic) throws Exception {
    Map<TopicPartition, Long> ends = new HashMap<>();
    waiter.until(
        () -> {
          Map<TopicPartition, OffsetSpec> request = new HashMap<>();
          for (var description :
              waiter.answer(admin.describeTopics(List.of(topic)).allTopicNames()).values()) {
            description
                .partitions()
                .forEach(each ->
                    request.put(new TopicPartition(topic, each.partition()), OffsetSpec.latest()));
          }
          waiter
              .answer(admin.listOffsets(request).all())
              .forEach((partition, end) -> ends.put(partition, end.offset()));
          return true;
        },
        Reason.COULD_NOT_RUN,
        () -> "the topic '%s' is not available. Create it before the drill.".formatted(topic));
    return ends;
  }

  /** What a producer is needed for. */
  interface ProducerTask {
    void run(Producer<Object, Object> producer) throws Exception;
  }

  /** Runs a task with a new producer, which has these settings besides the user's. */
  void withProducer(Map<String, Object> own, ProducerTask task) throws Exception {
    Map<String, Object> config = new HashMap<>(settings);
    config.putIfAbsent("key.serializer", StringSerializer.class);
    config.putIfAbsent("value.serializer", StringSerializer.class);
    config.put("max.block.ms", waiter.timeout().toMillis());
    config.putAll(own);
    Producer<Object, Object> producer = new KafkaProducer<>(config);
    try {
      task.run(producer);
    } finally {
      // A plain close() would wait for a lost broker beyond the drill's timeout.
      producer.close(waiter.timeout());
    }
  }

  /**
   * Returns the committed records from these offsets to the end of their topic. It joins no group.
   */
  List<ConsumerRecord<Object, Object>> read(String topic, Map<TopicPartition, Long> starts)
      throws Exception {
    Map<String, Object> config = new HashMap<>(settings);
    config.putIfAbsent("key.deserializer", StringDeserializer.class);
    config.putIfAbsent("value.deserializer", StringDeserializer.class);
    List<ConsumerRecord<Object, Object>> records = new ArrayList<>();
    consume(topic, starts, config, records::add);
    records.sort(Comparator.comparingInt(ConsumerRecord::partition));
    return List.copyOf(records);
  }

  /** Counts what {@link #read} would return, in any format. A missing start is the beginning. */
  int count(String topic, Map<TopicPartition, Long> starts) throws Exception {
    Map<String, Object> config = new HashMap<>(settings);
    config.put("key.deserializer", ByteArrayDeserializer.class);
    config.put("value.deserializer", ByteArrayDeserializer.class);
    AtomicInteger count = new AtomicInteger();
    consume(topic, starts, config, _ -> count.incrementAndGet());
    return count.get();
  }

  private void consume(
      String topic,
      Map<TopicPartition, Long> starts,
      Map<String, Object> config,
      Consumer<ConsumerRecord<Object, Object>> reader)
      throws Exception {
    config.put("isolation.level", "read_committed");
    config.put("auto.offset.reset", "earliest");
    config.put("fetch.max.wait.ms", (int) Waiter.POLL_INTERVAL.toMillis());
    Map<TopicPartition, Long> ends = endOffsets(topic);
    try (KafkaConsumer<Object, Object> consumer = new KafkaConsumer<>(config)) {
      consumer.assign(ends.keySet());
      starts.forEach(consumer::seek);
      waiter.until(
          () -> {
            consumer.poll(Waiter.POLL_INTERVAL).forEach(reader);
            return ends.entrySet().stream()
                .allMatch(
                    end -> consumer.position(end.getKey(), waiter.timeout()) >= end.getValue());
          },
          Reason.NEVER_CAUGHT_UP,
          () -> "a transaction on '%s' is still open.".formatted(topic));
    }
  }

  @Override
  public void close() {
    admin.close(Duration.ZERO);
  }
}
