package ferry;

import lombok.RequiredArgsConstructor;
import org.springframework.dao.DataIntegrityViolationException;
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
  @Transactional("transactionManager")
  public void on(Trip trip) {
    try {
      fares.saveAndFlush(new Fare(trip.id())); // expect: external-effect-in-transaction
    } catch (DataIntegrityViolationException known) {
      // The fare is booked already.
    }
    kafka.send("tickets", trip.rider());
  }
}
