package com.acme.payoutrelay;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

public class PayoutRelay {
  private static final Logger log = LoggerFactory.getLogger(PayoutRelay.class);
  private final KafkaConsumer<String, String> consumer = Kafka.newConsumer();
  private KafkaProducer<String, String> producer = Kafka.newProducer();

  public static void main(String[] args) throws Exception {
    new PayoutRelay().run();
  }

  public void run() throws Exception {
    try {
      producer.initTransactions();
      consumer.subscribe(List.of("payouts"));
      while (true) {
        ConsumerRecords<String, String> records = consumer.poll(Duration.ofMillis(500));
        if (records.isEmpty()) {
          continue;
        }
        try {
          relay(records);
        } catch (TimeoutException e) {
          log.warn("Broker is slow, reconnecting", e);
          producer.close(Duration.ZERO);
          producer = Kafka.newProducer();
          producer.initTransactions();
          relay(records);
        }
      }
    } finally {
      producer.close();
      consumer.close();
    }
  }

  private void relay(ConsumerRecords<String, String> records) {
    producer.beginTransaction();
    for (ConsumerRecord<String, String> payout : records) {
      producer.send(new ProducerRecord<>("bank-orders", payout.key(), payout.value()));
    }
    producer.sendOffsetsToTransaction(endsOf(records), consumer.groupMetadata());
    producer.commitTransaction();
  }

  private static Map<TopicPartition, OffsetAndMetadata> endsOf(ConsumerRecords<String, String> records) {
    Map<TopicPartition, OffsetAndMetadata> ends = new HashMap<>();
    for (ConsumerRecord<String, String> record : records) {
      ends.put(new TopicPartition(record.topic(), record.partition()), new OffsetAndMetadata(record.offset() + 1));
    }
    return ends;
  }
}
