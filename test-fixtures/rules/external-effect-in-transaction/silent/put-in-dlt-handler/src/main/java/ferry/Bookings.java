package ferry;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.annotation.DltHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.RetryableTopic;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestTemplate;

@Component
class Bookings {
  @Autowired KafkaTemplate<String, String> kafka;
  @Autowired RestTemplate rest;

  @RetryableTopic
  @KafkaListener(topics = "bookings")
  void booked(String booking) {
    kafka.send("tickets", booking);
  }

  @DltHandler
  void failed(String booking) {
    rest.put("https://desk.example/cases/" + booking, booking);
  }
}
