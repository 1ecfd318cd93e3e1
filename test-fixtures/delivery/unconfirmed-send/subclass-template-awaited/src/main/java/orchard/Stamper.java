package orchard;

import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.core.ProducerFactory;

public class Stamper extends KafkaTemplate<String, String> {
  public Stamper(ProducerFactory<String, String> producers) {
    super(producers);
  }

  void stamp(String crate) {
    send("stamps", crate);
  }
}
