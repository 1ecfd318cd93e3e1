package dev.eoslint.proofs.programs.verdicts;

import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Commits the offsets before it sends anything. */
public final class CommitThenSend {

  public void run(
      String brokers, String group, String from, String to, Steps steps, BooleanSupplier running)
      throws ExecutionException, InterruptedException {
    Properties input = new Properties();
    input.put("bootstrap.servers", brokers);
    input.put("group.id", group);
    input.put("enable.auto.commit", "false");
    input.put("isolation.level", "read_committed");
    input.put("auto.offset.reset", "earliest");
    input.put("max.poll.records", "1");
    input.put("fetch.max.wait.ms", "20");
    Properties output = new Properties();
    output.put("bootstrap.servers", brokers);
    try (Consumer<String, String> consumer =
            new KafkaConsumer<>(input, new StringDeserializer(), new StringDeserializer());
        Producer<String, String> producer =
            new KafkaProducer<>(output, new StringSerializer(), new StringSerializer())) {
      consumer.subscribe(List.of(from));
      while (running.getAsBoolean()) {
        ConsumerRecords<String, String> records = consumer.poll(Duration.ofMillis(50));
        if (records.isEmpty()) {
          continue;
        }
        String value = records.iterator().next().value();
        steps.reach("polled", value);
        consumer.commitSync();
        steps.reach("committed", value);
        for (ConsumerRecord<String, String> record : records) {
          producer.send(new ProducerRecord<>(to, record.key(), record.value())).get();
        }
        steps.reach("sent", value);
      }
    }
  }
}
