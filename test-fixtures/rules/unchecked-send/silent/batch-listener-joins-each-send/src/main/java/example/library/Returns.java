package example.library;

import java.util.List;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;

/** Each send of the batch is confirmed before the listener returns. */
@Service
class Returns {

  private final KafkaTemplate<String, String> kafka;

  Returns(KafkaTemplate<String, String> kafka) {
    this.kafka = kafka;
  }

  @KafkaListener(topics = "returns", batch = "true")
  void onReturns(List<String> ids) {
    for (String id : ids) {
      kafka.send("loans-closed", id).join();
    }
  }
}
