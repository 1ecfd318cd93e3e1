package dev.eoslint.proofs.beans;

import dev.eoslint.proofs.programs.verdicts.Steps;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.ExecutorService;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Service;

@Service
public class PostInTaskInSteps {
  private final HttpClient http = HttpClient.newHttpClient();
  private final URI gateway;
  private final Steps steps;
  private final ExecutorService worker;

  PostInTaskInSteps(@Value("${gateway}") URI gateway, Steps steps, ExecutorService worker) {
    this.gateway = gateway;
    this.steps = steps;
    this.worker = worker;
  }

  @KafkaListener(topics = "${input}", groupId = "${group}")
  public void on(String id) {
    steps.reach("received", id);
    worker.submit(() -> {
      steps.reach("task started", id);
      HttpRequest request =
          HttpRequest.newBuilder(gateway).POST(HttpRequest.BodyPublishers.ofString(id)).build();
      http.send(request, HttpResponse.BodyHandlers.discarding());
      steps.reach("posted", id);
      return null;
    });
    steps.reach("handed over", id);
  }
}
