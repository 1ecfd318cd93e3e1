package example;

import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
class AppleListener extends FruitListener<Apple> {
  @KafkaListener(topics = "apples")
  public void onApple(Apple fruit) {
    take(fruit);
  }
}
