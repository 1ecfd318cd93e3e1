package dev.eoslint.proofs.programs.externaleffectintransaction;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Calls the gateway in the transaction, with a key that identifies the record. */
public final class Repaired {

  private final HttpClient http = HttpClient.newHttpClient();
  private final URI gateway;

  public Repaired(URI gateway) {
    this.gateway = gateway;
  }

  /** Relays records, and passes the current value to {@code step} between any two steps. */
  public void relay(
      String brokers,
      String group,
      String from,
      String to,
      Consumer<String> step,
      BooleanSupplier running)
      throws IOException, InterruptedException {
    Properties input = new Properties();
    input.put("bootstrap.servers", brokers);
    input.put("group.id", group);
    input.put("enable.auto.commit", "false");
    input.put("isolation.level", "read_committed");
    input.put("auto.offset.reset", "earliest");
    input.put("max.poll.records", "1");
    input.put("fetch.max.wait.ms", "10");
    Properties output = new Properties();
    output.put("bootstrap.servers", brokers);
    output.put("transactional.id", group + "-" + System.getenv("HOSTNAME"));
    var producer = new KafkaProducer<>(output, new StringSerializer(), new StringSerializer());
    try (var consumer =
        new KafkaConsumer<>(input, new StringDeserializer(), new StringDeserializer())) {
      producer.initTransactions();
      consumer.subscribe(List.of(from));
      while (running.getAsBoolean()) {
        ConsumerRecords<String, String> records = consumer.poll(Duration.ofMillis(100));
        if (records.isEmpty()) {
          continue;
        }
        producer.beginTransaction();
        for (ConsumerRecord<String, String> record : records) {
          step.accept(record.value());
          charge(record);
          step.accept(record.value());
          producer.send(new ProducerRecord<>(to, record.key(), record.value()));
          step.accept(record.value());
        }
        producer.sendOffsetsToTransaction(records.nextOffsets(), consumer.groupMetadata());
        records.forEach(record -> step.accept(record.value()));
        producer.commitTransaction();
      }
    } finally {
      // Without a timeout, closing stalls if the open transaction is still empty.
      producer.close(Duration.ofMillis(500));
    }
  }

  private void charge(ConsumerRecord<String, String> order)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(gateway)
            .header(
                "Idempotency-Key", order.topic() + "-" + order.partition() + "-" + order.offset())
            .POST(HttpRequest.BodyPublishers.ofString(order.value()))
            .build();
    HttpResponse<Void> response = http.send(request, HttpResponse.BodyHandlers.discarding());
    if (response.statusCode() != 200) {
      throw new IOException("The gateway answers " + response.statusCode());
    }
  }
}
