import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
class Locks {
  private final KafkaTemplate<String, String> kafka;

  Locks(KafkaTemplate<String, String> kafka) {
    this.kafka = kafka;
  }

  @KafkaListener(topics = "boats", groupId = "locks") // expect: pipeline-reads-uncommitted
  void charge(String boat) {
    kafka.send("fees", boat);
  }
}
