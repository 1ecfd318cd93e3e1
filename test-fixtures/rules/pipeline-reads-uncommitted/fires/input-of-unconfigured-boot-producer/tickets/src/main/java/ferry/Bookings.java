package ferry;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
class Bookings {
  @Autowired KafkaTemplate<String, String> kafka;

  // expect: pipeline-reads-uncommitted
  @KafkaListener(topics = "bookings")
  void booked(String booking) {
    kafka.send("tickets", booking);
  }
}
