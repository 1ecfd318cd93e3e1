package dev.eoslint.proofs.programs.externaleffectwithoutidempotencykey;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Orders a pickup under a key, by which the carrier recognises a repetition. */
public final class Repaired {

  private final HttpClient http = HttpClient.newHttpClient();
  private final URI carrier;

  public Repaired(URI carrier) {
    this.carrier = carrier;
  }

  public void follow(
      String brokers, String group, String topic, Consumer<String> step, BooleanSupplier running)
      throws IOException, InterruptedException {
    Map<String, Object> config =
        Map.of(
            "bootstrap.servers",
            brokers,
            "group.id",
            group,
            "enable.auto.commit",
            "false",
            "auto.offset.reset",
            "earliest");
    try (KafkaConsumer<String, String> consumer =
        new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of(topic));
      while (running.getAsBoolean()) {
        ConsumerRecords<String, String> parcels = consumer.poll(Duration.ofMillis(100));
        for (ConsumerRecord<String, String> parcel : parcels) {
          step.accept(parcel.value());
          HttpRequest request =
              HttpRequest.newBuilder(carrier)
                  .header(
                      "Idempotency-Key",
                      parcel.topic() + "-" + parcel.partition() + "-" + parcel.offset())
                  .POST(HttpRequest.BodyPublishers.ofString(parcel.value()))
                  .build();
          HttpResponse<Void> response = http.send(request, HttpResponse.BodyHandlers.discarding());
          if (response.statusCode() != 200) {
            throw new IOException("The carrier answers " + response.statusCode());
          }
          step.accept(parcel.value());
        }
        consumer.commitSync();
      }
    }
  }
}
