package example.library;

import java.util.concurrent.CompletableFuture;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.support.SendResult;
import org.springframework.stereotype.Service;

/** The method that sends returns the future, and the listener joins it. */
@Service
class Returns {

  private final KafkaTemplate<String, String> kafka;

  Returns(KafkaTemplate<String, String> kafka) {
    this.kafka = kafka;
  }

  @KafkaListener(topics = "returns")
  void onReturn(String id) {
    publish(id).join();
  }

  private CompletableFuture<SendResult<String, String>> publish(String id) {
    return kafka.send("loans-closed", id);
  }
}
