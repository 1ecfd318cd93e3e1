package example.library;

import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;

/** whenComplete() passes the failure on to the stage that is joined. */
@Service
class Returns {

  private final KafkaTemplate<String, String> kafka;

  Returns(KafkaTemplate<String, String> kafka) {
    this.kafka = kafka;
  }

  @KafkaListener(topics = "returns")
  void onReturn(String id) {
    kafka
        .send("loans-closed", id)
        .whenComplete((result, failure) -> System.out.println("Answer for " + id))
        .join();
  }
}
