package dev.eoslint.proofs.programs.verdicts;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Hands each record to a thread that posts it, and commits the offsets without waiting. */
public final class RequestInTask {

  private final HttpClient http = HttpClient.newHttpClient();

  public void run(
      String brokers, String group, String from, URI to, Steps steps, BooleanSupplier running)
      throws InterruptedException {
    Properties input = new Properties();
    input.put("bootstrap.servers", brokers);
    input.put("group.id", group);
    input.put("enable.auto.commit", "false");
    input.put("isolation.level", "read_committed");
    input.put("auto.offset.reset", "earliest");
    input.put("max.poll.records", "1");
    input.put("fetch.max.wait.ms", "20");
    ExecutorService worker = Executors.newSingleThreadExecutor();
    try (Consumer<String, String> consumer =
        new KafkaConsumer<>(input, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of(from));
      while (running.getAsBoolean()) {
        ConsumerRecords<String, String> records = consumer.poll(Duration.ofMillis(50));
        if (records.isEmpty()) {
          continue;
        }
        String value = records.iterator().next().value();
        steps.reach("polled", value);
        for (ConsumerRecord<String, String> record : records) {
          worker.submit(() -> {
            steps.reach("task started", record.value());
            HttpRequest request =
                HttpRequest.newBuilder(to)
                    .POST(HttpRequest.BodyPublishers.ofString(record.value()))
                    .build();
            http.send(request, HttpResponse.BodyHandlers.discarding());
            steps.reach("posted", record.value());
            return null;
          });
        }
        steps.reach("handed over", value);
        consumer.commitSync();
        steps.reach("committed", value);
      }
    } finally {
      worker.shutdown();
      worker.awaitTermination(1, TimeUnit.MINUTES);
    }
  }
}
