package demo;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestTemplate;

@Component
class ChargeListener {
  private final RestTemplate rest;
  private final KafkaTemplate<String, String> kafka;

  ChargeListener(RestTemplate rest, KafkaTemplate<String, String> kafka) {
    this.rest = rest;
    this.kafka = kafka;
  }

  @KafkaListener(topics = "orders")
  void on(String orderId) {
    Map<String, List<Runnable>> steps = new HashMap<>();
    steps.computeIfAbsent(orderId, id -> new ArrayList<>()).add(() -> {
      rest.postForObject("https://bank.example/charges", orderId, String.class); // expect: external-effect-in-transaction
    });
    steps.get(orderId).forEach(Runnable::run);
    kafka.send("charged", orderId);
  }
}
