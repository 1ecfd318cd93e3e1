package ferry;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
class Horn {
  @Autowired KafkaTemplate<String, String> kafka;

  public void sound() {
    kafka.executeInTransaction(it -> it.send("departures", "now"));
  }
}
