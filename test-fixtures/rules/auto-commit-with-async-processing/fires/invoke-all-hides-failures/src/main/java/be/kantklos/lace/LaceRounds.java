package be.kantklos.lace;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;

/** invokeAll() waits, but nothing reads its futures, so auto-commit passes a task that failed. */
public final class LaceRounds {

  private final KafkaConsumer<String, String> consumer;
  private final Producer<String, String> producer;
  private final ExecutorService pool = Executors.newFixedThreadPool(8);

  public LaceRounds(Producer<String, String> producer) {
    Properties settings = new Properties();
    settings.put(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, System.getenv("KAFKA_SERVERS"));
    settings.put(ConsumerConfig.GROUP_ID_CONFIG, "lace");
    settings.put(ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG, StringDeserializer.class);
    settings.put(ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG, StringDeserializer.class);
    settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
    settings.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, "true");
    this.consumer = new KafkaConsumer<>(settings);
    this.producer = producer;
  }

  public void run() throws Exception {
    consumer.subscribe(List.of("lace-patterns"));
    while (true) {
      ConsumerRecords<String, String> records = consumer.poll(Duration.ofMillis(250));
      List<Callable<Object>> tasks = new ArrayList<>();
      for (ConsumerRecord<String, String> record : records) {
        tasks.add(
            () -> {
              forward(record);
              return record.key();
            });
      }
      pool.invokeAll(tasks); // expect: auto-commit-with-async-processing
    }
  }

  private void forward(ConsumerRecord<String, String> record) {
    producer.send(new ProducerRecord<>("lace-orders", record.key(), record.value())); // expect: unchecked-send
  }
}
