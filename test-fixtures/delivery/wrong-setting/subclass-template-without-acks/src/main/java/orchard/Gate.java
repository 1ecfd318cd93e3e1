package orchard;

import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
public class Gate {
  private final Stamper stamper;

  Gate(Stamper stamper) {
    this.stamper = stamper;
  }

  @KafkaListener(topics = "crates", groupId = "gate")
  public void pass(String crate) throws Exception {
    stamper.send("stamps", crate).get();
  }
}
