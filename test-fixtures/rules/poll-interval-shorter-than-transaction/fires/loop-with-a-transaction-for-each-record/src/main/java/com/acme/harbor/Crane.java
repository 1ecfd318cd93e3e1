package com.acme.harbor;

import java.time.Duration;
import java.util.List;
import java.util.Map;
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

public class Crane {
  public static void main(String[] arguments) throws InterruptedException {
    Map<String, Object> reading =
        Map.of(
            "bootstrap.servers", "kafka:9092",
            "group.id", "harbor",
            "isolation.level", "read_committed",
            "enable.auto.commit", false);
    Map<String, Object> writing =
        Map.of(
            "bootstrap.servers", "kafka:9092",
            "transactional.id", "harbor-" + System.getenv("HOSTNAME"));
    try (KafkaConsumer<String, String> consumer =
            new KafkaConsumer<>(reading, new StringDeserializer(), new StringDeserializer());
        Producer<String, String> producer =
            new KafkaProducer<>(writing, new StringSerializer(), new StringSerializer())) {
      producer.initTransactions();
      consumer.subscribe(List.of("arrivals"));
      while (true) {
        ConsumerRecords<String, String> ships = consumer.poll(Duration.ofSeconds(1));
        if (ships.isEmpty()) {
          continue;
        }
        for (ConsumerRecord<String, String> ship : ships) {
          producer.beginTransaction();
          producer.send(new ProducerRecord<>("unloaded", ship.value()));
          Thread.sleep(2_000); // expect: poll-interval-shorter-than-transaction
          producer.sendOffsetsToTransaction(
              Map.of(
                  new TopicPartition(ship.topic(), ship.partition()),
                  new OffsetAndMetadata(ship.offset() + 1)),
              consumer.groupMetadata());
          producer.commitTransaction();
        }
      }
    }
  }
}
