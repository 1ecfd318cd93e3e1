package example.library;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
class Returns {
  @Autowired KafkaTemplate<String, String> kafka;

  @Transactional
  public void close(String id) {
    kafka.send("loans-closed", id);
  }
}
