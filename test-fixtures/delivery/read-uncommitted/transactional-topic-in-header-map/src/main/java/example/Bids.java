package example;

import java.util.Map;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.support.KafkaHeaders;
import org.springframework.messaging.support.GenericMessage;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

@RestController
public class Bids {
  private final KafkaTemplate<String, String> kafka;

  public Bids(KafkaTemplate<String, String> kafka) {
    this.kafka = kafka;
  }

  @PostMapping("/bids")
  @Transactional("kafkaTransactionManager")
  public void place(@RequestBody String bid) {
    kafka.send(new GenericMessage<>(bid, Map.of(KafkaHeaders.TOPIC, "bids")));
  }
}
