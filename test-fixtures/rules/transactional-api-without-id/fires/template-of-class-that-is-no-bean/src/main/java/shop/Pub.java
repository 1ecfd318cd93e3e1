package shop;

import org.springframework.kafka.core.KafkaTemplate;

public class Pub {
  final KafkaTemplate<String, String> k;

  Pub(KafkaTemplate<String, String> k) {
    this.k = k;
  }

  public void p(String o) {
    k.executeInTransaction(t -> t.send("o", o)); // expect: transactional-api-without-id (unproven)
  }
}
