package com.example.refunds;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.web.client.RestClient;

public class RefundWorker {
  private final RestClient provider = RestClient.create("https://payments.example");

  public void run() throws InterruptedException {
    try (var consumer = Kafka.consumer()) {
      consumer.subscribe(List.of("approved-refunds"));
      while (true) {
        for (ConsumerRecord<String, String> refund : consumer.poll(Duration.ofSeconds(1))) {
          Retries.run(4, () -> submit(refund));
        }
        consumer.commitSync();
      }
    }
  }

  private void submit(ConsumerRecord<String, String> refund) {
    provider.post()
        .uri("/refunds")
        .header("Idempotency-Key", UUID.randomUUID().toString())
        .body(refund.value())
        .retrieve()
        .toBodilessEntity();
  }
}
