package example;

import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
public class Board {
  @KafkaListener(topics = "closings", groupId = "board", containerFactory = "plain")
  public void show(String bid) {
    System.out.println(bid);
  }
}
