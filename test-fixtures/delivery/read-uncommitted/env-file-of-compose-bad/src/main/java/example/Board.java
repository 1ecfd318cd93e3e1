package example;

import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
public class Board {
  @KafkaListener(topics = "bids", groupId = "board")
  public void show(String bid) {
    System.out.println(bid);
  }
}
