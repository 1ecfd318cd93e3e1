package example.depot;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.RetryableTopic;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClient;

@Component
public class ParcelListener {
  private final RestClient rest;

  ParcelListener(RestClient rest) {
    this.rest = rest;
  }

  @RetryableTopic
  @KafkaListener(topics = "parcels")
  public void onParcel(ConsumerRecord<String, String> record) {
    rest.post()
        .uri("/charges")
        .header("Idempotency-Key", record.topic() + "-" + record.offset())
        .body(record.value())
        .retrieve()
        .toBodilessEntity();
  }
}
