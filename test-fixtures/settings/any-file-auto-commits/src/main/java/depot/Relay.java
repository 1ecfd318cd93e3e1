package depot;

import java.io.FileInputStream;
import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;

public class Relay {
  static Properties load(String name) throws Exception {
    Properties settings = new Properties();
    try (var in = new FileInputStream(name)) {
      settings.load(in);
    }
    return settings;
  }

  public static void main(String[] args) throws Exception {
    try (var consumer = new KafkaConsumer<String, String>(load(args[1]));
        var producer = new KafkaProducer<String, String>(load("config/producer-" + args[0] + ".properties"))) {
      producer.initTransactions();
      consumer.subscribe(List.of("parcels"));
      while (true) {
        for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofSeconds(1))) {
          producer.beginTransaction();
          producer.send(new ProducerRecord<>("sorted", record.key(), record.value()));
          producer.sendOffsetsToTransaction(
              Map.of(new TopicPartition(record.topic(), record.partition()), new OffsetAndMetadata(record.offset() + 1)),
              consumer.groupMetadata());
          producer.commitTransaction();
        }
      }
    }
  }
}
