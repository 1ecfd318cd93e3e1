package ferry;

import com.tillpoint.TillpointClient;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
class Bookings {
  @Autowired KafkaTemplate<String, String> kafka;
  @Autowired TillpointClient harbor;

  @KafkaListener(topics = "bookings")
  void booked(String booking) {
    Object fee = harbor.charges.find(booking);
    kafka.send("tickets", booking + fee);
  }
}
