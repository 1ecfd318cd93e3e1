package shop;

import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;

@Service
public class Pub {
  final KafkaTemplate<String, String> k = Old.former();

  public void p(String o) {
    k.executeInTransaction(t -> t.send("o", o));
  }
}
