package ferry;

import lombok.RequiredArgsConstructor;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

@Component
@RequiredArgsConstructor
class Trips {

  record Trip(String id, String rider) {}

  private final Fares fares;
  private final KafkaTemplate<String, String> kafka;

  @KafkaListener(topics = "trips", groupId = "ferry")
  @Transactional("jpaTransactionManager")
  public void on(Trip trip) {
    if (!fares.existsByTrip(trip.id())) {
      fares.save(new Fare(trip.id()));
    }
    kafka.send("tickets", trip.rider());
  }
}
