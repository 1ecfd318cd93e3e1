package com.acme.addressenricher;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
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

public class AddressEnricher {
  private static final Logger log = LoggerFactory.getLogger(AddressEnricher.class);
  private final KafkaConsumer<String, String> consumer = Kafka.newConsumer();
  private final KafkaProducer<String, String> producer = Kafka.newProducer();
  private final HttpClient http = HttpClient.newHttpClient();

  public static void main(String[] args) throws Exception {
    new AddressEnricher().run();
  }

  public void run() throws Exception {
    try {
      producer.initTransactions();
      consumer.subscribe(List.of("shipments"));
      while (true) {
        ConsumerRecords<String, String> records = consumer.poll(Duration.ofMillis(500));
        if (records.isEmpty()) {
          continue;
        }
        try {
          producer.beginTransaction();
          for (ConsumerRecord<String, String> shipment : records) {
            addressOf(shipment.key())
                .ifPresent(address -> producer.send(new ProducerRecord<>("labels", shipment.key(), shipment.value() + ";" + address)));
          }
          producer.sendOffsetsToTransaction(endsOf(records), consumer.groupMetadata());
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

  private Optional<String> addressOf(String customer) throws IOException, InterruptedException {
    HttpRequest request = HttpRequest.newBuilder(URI.create("http://crm/addresses/" + customer)).GET().build();
    HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
    return response.statusCode() == 200 ? Optional.of(response.body()) : Optional.empty();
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

  private static Map<TopicPartition, OffsetAndMetadata> endsOf(ConsumerRecords<String, String> records) {
    Map<TopicPartition, OffsetAndMetadata> ends = new HashMap<>();
    for (ConsumerRecord<String, String> record : records) {
      ends.put(new TopicPartition(record.topic(), record.partition()), new OffsetAndMetadata(record.offset() + 1));
    }
    return ends;
  }
}
