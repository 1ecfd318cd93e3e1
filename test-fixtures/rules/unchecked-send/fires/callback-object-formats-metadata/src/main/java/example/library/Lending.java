package example.library;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;

@Service
class Lending {
  @Autowired private KafkaTemplate<String, String> kafka;

  @KafkaListener(topics = "requests")
  public void lend(String book) {
    // expect: unchecked-send
    kafka.send("loans", book).whenComplete(new Outcome());
  }
}
