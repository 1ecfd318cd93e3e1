package dev.eoslint.proofs.beans;

import dev.eoslint.proofs.programs.verdicts.Steps;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Service;

@Service
public class PostWithKeyInSteps {
  private final HttpClient http = HttpClient.newHttpClient();
  private final URI gateway;
  private final Steps steps;

  PostWithKeyInSteps(@Value("${gateway}") URI gateway, Steps steps) {
    this.gateway = gateway;
    this.steps = steps;
  }

  @KafkaListener(topics = "${input}", groupId = "${group}")
  public void on(ConsumerRecord<String, String> record) throws IOException, InterruptedException {
    steps.reach("received", record.value());
    HttpRequest request =
        HttpRequest.newBuilder(gateway)
            .header(
                "Idempotency-Key",
                record.topic() + "-" + record.partition() + "-" + record.offset())
            .POST(HttpRequest.BodyPublishers.ofString(record.value()))
            .build();
    if (http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode() != 200) {
      throw new IOException("The request was refused.");
    }
    steps.reach("posted", record.value());
  }
}
