package example;

import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
class PearListener extends FruitListener<Pear> {
  @KafkaListener(topics = "pears")
  public void onPear(Pear fruit) {
    take(fruit);
  }
}
