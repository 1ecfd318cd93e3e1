package ferry;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
class Tickets {
  @Autowired KafkaTemplate<String, String> kafka;

  public void issue(String booking) {
    kafka.send("tickets", booking).join();
  }
}
