package ferry;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.HttpEntity;
import org.springframework.http.HttpMethod;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.security.oauth2.client.OAuth2RestTemplate;
import org.springframework.stereotype.Component;

@Component
class Bookings {
  @Autowired KafkaTemplate<String, String> kafka;
  @Autowired OAuth2RestTemplate harbor;

  @KafkaListener(topics = "bookings")
  void booked(String booking) {
    harbor.exchange(
        "https://port.example/fees/" + booking, HttpMethod.PUT, new HttpEntity<>(booking), String.class);
    kafka.send("tickets", booking);
  }
}
