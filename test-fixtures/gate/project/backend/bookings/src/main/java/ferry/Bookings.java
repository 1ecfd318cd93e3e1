package ferry;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;

@SpringBootApplication
public class Bookings {
  @Autowired Fares fares;
  @Autowired KafkaTemplate<String, String> kafka;

  public static void main(String[] args) {
    SpringApplication.run(Bookings.class, args);
  }

  @KafkaListener(topics = "bookings", groupId = "bookings")
  void confirm(Fares.Booking booking) {
    fares.charge(booking);
    kafka.send("confirmed-bookings", booking.eventId());
  }
}
