package example.library;

import java.util.concurrent.CompletableFuture;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** Spring answers the request when the future completes. */
@RestController
class Returns {

  private final KafkaTemplate<String, String> kafka;

  Returns(KafkaTemplate<String, String> kafka) {
    this.kafka = kafka;
  }

  @PostMapping("/returns")
  CompletableFuture<Void> close(@RequestBody String id) {
    return kafka.send("loans-closed", id).thenAccept(result -> {});
  }
}
