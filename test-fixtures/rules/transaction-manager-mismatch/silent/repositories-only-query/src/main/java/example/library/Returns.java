package example.library;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
class Returns {
  @Autowired Loans loans;
  @Autowired KafkaTemplate<String, String> kafka;

  @KafkaListener(topics = "returns")
  public void onReturn(String id) {
    kafka.send("shelves", id, String.valueOf(loans.existsByIdStartingWith(id)));
  }
}
