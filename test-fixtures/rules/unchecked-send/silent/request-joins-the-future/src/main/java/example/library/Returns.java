package example.library;

import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** The request fails if the send does. */
@RestController
class Returns {

  private final KafkaTemplate<String, String> kafka;

  Returns(KafkaTemplate<String, String> kafka) {
    this.kafka = kafka;
  }

  @PostMapping("/returns")
  void close(@RequestBody String id) {
    kafka.send("loans-closed", id).join();
  }
}
