package orchard;

import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
public class Gate {
  private final KafkaTemplate<String, String> stamper;

  Gate(KafkaTemplate<String, String> stamper) {
    this.stamper = stamper;
  }

  @KafkaListener(topics = "crates", groupId = "gate")
  public void pass(String crate) throws Exception {
    stamper.send("stamps", crate).get();
  }
}
