package example.library;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
class Returns {
  @Autowired Loans loans;

  @KafkaListener(topics = "returns")
  public void onReturn(String id) {
    loans.deleteById(id);
  }
}
