package com.acme;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ProducerFencedException;

public class Orders {
  public static void main(String[] args) throws Exception {
    String order = args[0];
    Properties props = new Properties();
    props.put("bootstrap.servers", "kafka:9092");
    props.put("transactional.id", "orders-" + System.getenv("HOSTNAME"));
    Properties in = new Properties();
    in.put("bootstrap.servers", "kafka:9092");
    in.put("group.id", "orders");
    in.put("enable.auto.commit", "false");
    in.put("isolation.level", "read_committed");
    KafkaConsumer<String, String> consumer = new KafkaConsumer<>(in);
    consumer.subscribe(List.of("carts"));
    try (KafkaProducer<String, String> producer = new KafkaProducer<>(props)) {
      producer.initTransactions();
      while (true) {
        ConsumerRecords<String, String> records = consumer.poll(Duration.ofSeconds(1));
        try {
          producer.beginTransaction();
          for (ConsumerRecord<String, String> record : records) {
            producer.send(new ProducerRecord<>("orders", record.value()));
          }
          Map<TopicPartition, OffsetAndMetadata> next = new HashMap<>();
          for (TopicPartition tp : records.partitions()) {
            next.put(
                tp,
                new OffsetAndMetadata(
                    records.records(tp).stream().mapToLong(ConsumerRecord::offset).max().getAsLong()
                        + 1));
          }
          producer.sendOffsetsToTransaction(next, consumer.groupMetadata());
          producer.commitTransaction();
        } catch (ProducerFencedException e) {
          throw e;
        } catch (KafkaException e) {
          // expect: abort-without-rewind (error)
          producer.abortTransaction();
        }
      }
    }
  }
}
