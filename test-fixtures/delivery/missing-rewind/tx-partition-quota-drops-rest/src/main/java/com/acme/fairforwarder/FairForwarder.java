package com.acme.fairforwarder;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.OutOfOrderSequenceException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

public class FairForwarder {
  private static final Logger log = LoggerFactory.getLogger(FairForwarder.class);
  private final KafkaConsumer<String, String> consumer = Kafka.newConsumer();
  private final KafkaProducer<String, String> producer = Kafka.newProducer();
  private static final int QUOTA = 50;

  public static void main(String[] args) throws Exception {
    new FairForwarder().run();
  }

  public void run() throws Exception {
    try {
      producer.initTransactions();
      consumer.subscribe(List.of("tenant-events"));
      while (true) {
        ConsumerRecords<String, String> records = consumer.poll(Duration.ofMillis(500));
        if (records.isEmpty()) {
          continue;
        }
        try {
          producer.beginTransaction();
          for (TopicPartition partition : records.partitions()) {
            List<ConsumerRecord<String, String>> fetched = records.records(partition);
            for (int i = 0; i < Math.min(fetched.size(), QUOTA); i++) {
              producer.send(new ProducerRecord<>("shared-events", fetched.get(i).key(), fetched.get(i).value()));
            }
          }
          producer.sendOffsetsToTransaction(records.nextOffsets(), consumer.groupMetadata());
          producer.commitTransaction();
        } catch (ProducerFencedException | InvalidProducerEpochException | OutOfOrderSequenceException | AuthorizationException | TimeoutException fatal) {
          throw fatal;
        } catch (KafkaException e) {
          log.warn("Transaction aborted", e);
          producer.abortTransaction();
          backToCommitted();
        }
      }
    } finally {
      producer.close();
      consumer.close();
    }
  }

  private void backToCommitted() {
    consumer.committed(consumer.assignment()).forEach((partition, committed) -> {
      if (committed == null) {
        consumer.seekToBeginning(Set.of(partition));
      } else {
        consumer.seek(partition, committed.offset());
      }
    });
  }
}
