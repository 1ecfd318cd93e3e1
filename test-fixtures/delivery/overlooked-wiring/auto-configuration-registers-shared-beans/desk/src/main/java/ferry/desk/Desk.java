package ferry.desk;

import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
class Desk {
  private final KafkaTemplate<String, String> template;

  Desk(KafkaTemplate<String, String> template) {
    this.template = template;
  }

  public void book(String seat) throws Exception {
    template.send("seats", seat).get();
  }
}
