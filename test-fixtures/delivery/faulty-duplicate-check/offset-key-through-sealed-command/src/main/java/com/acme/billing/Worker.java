package com.acme.billing;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

public class Worker {
  private static final Logger log = LoggerFactory.getLogger(Worker.class);
  private final KafkaConsumer<String, String> consumer;
  private final HttpClient http;

  public Worker() {
    this.consumer = new KafkaConsumer<>(consumerSettings());
    this.http = HttpClient.newHttpClient();
  }

  public void run() throws Exception {
    consumer.subscribe(List.of("payments"));
    while (true) {
      ConsumerRecords<String, String> records = consumer.poll(Duration.ofMillis(500));
      try {
        for (ConsumerRecord<String, String> record : records) {
          try {
            Command command = Command.of(record);
            switch (command) {
              case Command.Charge charge -> handle(charge.item());
              case Command.Refund refund -> handle(refund.item());
            }
          } finally {
            log.debug("Done");
          }
        }
      } catch (Exception e) {
        log.warn("Poll failed", e);
        for (TopicPartition polled : records.partitions()) {
          consumer.seek(polled, records.records(polled).get(0).offset());
        }
      }
    }
  }

  private void handle(ConsumerRecord<String, String> record) throws Exception {
    for (int attempt = 1; ; attempt++) {
      try {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://billing.example/charges"))
            .header("Idempotency-Key", record.topic() + "-" + record.offset())
            .POST(HttpRequest.BodyPublishers.ofString(record.value()))
            .build();
        HttpResponse<Void> response = http.send(request, HttpResponse.BodyHandlers.discarding());
        if (response.statusCode() >= 300) {
          throw new IOException("Status " + response.statusCode());
        }
        break;
      } catch (Exception failure) {
        if (attempt == 3) {
          throw failure;
        }
        log.warn("Trying again", failure);
      }
    }
  }

  private static Properties consumerSettings() {
    Properties props = new Properties();
    props.put(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, "kafka:9092");
    props.put(ConsumerConfig.GROUP_ID_CONFIG, "billing");
    props.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, "true");
    props.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
    props.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
    props.put(ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG, StringDeserializer.class);
    props.put(ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG, StringDeserializer.class);
    return props;
  }
}
