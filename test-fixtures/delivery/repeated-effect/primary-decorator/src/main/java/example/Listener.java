package example;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
public class Listener {
  @Autowired private Handler handler;

  @KafkaListener(topics = "on")
  public void on(String id) {
    handler.handle(id);
  }
}
