package ferry;

import lombok.RequiredArgsConstructor;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
@RequiredArgsConstructor
class Trips {

  record Trip(String id, String rider) {}

  private final Fares fares;
  private final KafkaTemplate<String, String> kafka;

  @KafkaListener(topics = "trips", groupId = "ferry")
  public void on(Trip trip) {
    if (!fares.existsById(trip.id())) {
      fares.save(new Fare(trip.id())); // expect: external-effect-in-transaction
    }
    kafka.send("tickets", trip.rider());
  }
}
