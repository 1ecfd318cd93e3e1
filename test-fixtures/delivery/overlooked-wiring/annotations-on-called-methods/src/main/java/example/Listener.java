package example;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
public class Listener {
  @Autowired private Carts carts;

  @KafkaListener(topics = "timed")
  public void timed(String id) {
    carts.timed(id);
  }

  @KafkaListener(topics = "own")
  public void own(String id) {
    carts.own(id);
  }

  @KafkaListener(topics = "foreign")
  public void foreign(String id) {
    carts.foreign(id);
  }

  @KafkaListener(topics = "composed")
  public void composed(String id) {
    carts.composed(id);
  }

  @KafkaListener(topics = "cached")
  public void cached(String id) {
    carts.cached(id);
  }
}
