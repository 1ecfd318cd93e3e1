package example.kiln;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;

@SpringBootApplication
public class Kiln {
  private final KafkaTemplate<String, String> template;

  Kiln(KafkaTemplate<String, String> template) {
    this.template = template;
  }

  @KafkaListener(topics = "pots-glazed", groupId = "kiln")
  void fire(String pot) {
    template.send("pots-fired", pot);
  }
}
