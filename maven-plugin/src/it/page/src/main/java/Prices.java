import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
class Prices {
  @KafkaListener(topics = "prices", groupId = "shelves")
  void show(String price) {}
}
