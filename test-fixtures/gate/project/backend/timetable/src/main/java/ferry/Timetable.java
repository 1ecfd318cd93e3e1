package ferry;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;

@SpringBootApplication
public class Timetable {
  @Autowired Fares fares;
  @Autowired KafkaTemplate<String, String> kafka;

  public static void main(String[] args) {
    SpringApplication.run(Timetable.class, args);
  }

  @KafkaListener(topics = "routes", groupId = "timetable")
  void price(String route) {
    kafka.send("priced-routes", route, fares.priceOf(route));
  }
}
