package ferry;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
class Post {
  @Autowired KafkaTemplate<String, String> kafka;

  void mail(Letter letter) {
    kafka.send(letter.topic(), letter.text()).join();
  }
}
