package es.olivar.press;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Sums up press-runs in transactions of one poll each. */
public final class PressRunTotals implements Runnable {

  private final String servers;
  private volatile boolean running = true;

  public PressRunTotals(String servers) {
    this.servers = servers;
  }

  @Override
  public void run() {
    try (KafkaConsumer<String, String> consumer =
            new KafkaConsumer<>(
                reading(), new StringDeserializer(), new StringDeserializer());
        KafkaProducer<String, String> producer =
            new KafkaProducer<>(writing(), new StringSerializer(), new StringSerializer())) {
      consumer.subscribe(List.of("press-runs"));
      while (running) {
        ConsumerRecords<String, String> records = consumer.poll(Duration.ofMillis(300));
        if (!records.isEmpty()) {
          for (ConsumerRecord<String, String> record : records) {
            producer.send( // expect: unchecked-send
                new ProducerRecord<>("press-runs-totals", record.key(), record.value()),
                (metadata, failure) -> {
                  if (failure != null) {
                    stop();
                  }
                });
          }
          producer.flush();
          consumer.commitSync(next(records));
        }
      }
    }
  }

  private Map<String, Object> reading() {
    Map<String, Object> config = new HashMap<>();
    config.put(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, servers);
    config.put(ConsumerConfig.GROUP_ID_CONFIG, "press-runs-totals");
    config.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
    config.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
    config.put(ConsumerConfig.MAX_POLL_INTERVAL_MS_CONFIG, 10_000);
    return config;
  }

  private Map<String, Object> writing() {
    Map<String, Object> config = new HashMap<>();
    config.put(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, servers);
    config.put(ProducerConfig.ACKS_CONFIG, "all");
    config.put(ProducerConfig.TRANSACTION_TIMEOUT_CONFIG, 60_000);
    return config;
  }

  private static Map<TopicPartition, OffsetAndMetadata> next(
      ConsumerRecords<String, String> records) {
    Map<TopicPartition, OffsetAndMetadata> next = new HashMap<>();
    for (ConsumerRecord<String, String> record : records) {
      next.put(
          new TopicPartition(record.topic(), record.partition()),
          new OffsetAndMetadata(record.offset() + 1));
    }
    return next;
  }

  public void stop() {
    running = false;
  }
}
