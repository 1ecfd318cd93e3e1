package example.library;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;

@Service
class Returns {
  @Autowired KafkaTemplate<String, String> kafka;

  @KafkaListener(topics = "returns", groupId = "library")
  void onReturn(String id) {
    kafka.send("loans-closed", id);
  }
}
