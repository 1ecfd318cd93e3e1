package ferry;

import jakarta.ws.rs.client.Entity;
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
    // expect: external-effect-in-transaction
    harbor.target("https://port.example/fees").request().post(Entity.text(booking));
    kafka.send("tickets", booking);
  }
}
