package shop.b;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
class Mill {
  @Autowired KafkaTemplate<String, String> kafka;

  @KafkaListener(topics = "grain") // expect: pipeline-reads-uncommitted
  void grind(String sack) throws Exception {
    kafka.send("flour", sack).get();
  }
}
