package ferry;

import org.glassfish.jersey.client.JerseyClient;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
class Bookings {
  @Autowired KafkaTemplate<String, String> kafka;
  @Autowired JerseyClient harbor;

  @KafkaListener(topics = "bookings")
  void booked(String booking) {
    harbor.target("https://port.example/fees").request().get(String.class);
    kafka.send("tickets", booking);
  }
}
