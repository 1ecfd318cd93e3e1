package com.acme.pacedrelay;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

public class PacedRelay {
  private static final Logger log = LoggerFactory.getLogger(PacedRelay.class);
  private final Consumer<String, String> consumer = Kafka.newConsumer();
  private final Producer<String, String> producer = Kafka.newProducer();
  private final Queue<ConsumerRecord<String, String>> backlog = new ArrayDeque<>();

  public static void main(String[] args) throws Exception {
    new PacedRelay().run();
  }

  public void run() throws Exception {
    try {
      producer.initTransactions();
      consumer.subscribe(List.of("campaign-messages"));
      while (true) {
        consumer.poll(Duration.ofMillis(500)).forEach(backlog::add);
        if (backlog.isEmpty()) {
          continue;
        }
        producer.beginTransaction();
        for (int sent = 0; sent < 100 && !backlog.isEmpty(); sent++) {
          ConsumerRecord<String, String> next = backlog.remove();
          producer.send(new ProducerRecord<>("paced-messages", next.key(), next.value()));
        }
        producer.sendOffsetsToTransaction(positions(), consumer.groupMetadata());
        producer.commitTransaction();
        if (backlog.isEmpty()) {
          consumer.resume(consumer.paused());
        } else {
          consumer.pause(consumer.assignment());
        }
      }
    } finally {
      producer.close();
      consumer.close();
    }
  }

  private Map<TopicPartition, OffsetAndMetadata> positions() {
    Map<TopicPartition, OffsetAndMetadata> positions = new HashMap<>();
    consumer.assignment().forEach(partition -> positions.put(partition, new OffsetAndMetadata(consumer.position(partition))));
    return positions;
  }
}
