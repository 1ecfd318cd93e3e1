package example.library;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Service;

@Service
class Returns {
  @Autowired Loans loans;

  @KafkaListener(topics = "returns", groupId = "library")
  void onReturn(String id) {
    loans.open();
  }
}
