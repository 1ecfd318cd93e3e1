package orchard;

import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
public class Board {
  @KafkaListener(topics = "grades", groupId = "board") // expect: transactional-topic-read-uncommitted
  void show(String grade) {
    System.out.println(grade);
  }
}
