package example;

import java.util.List;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
public class Listener {
  @Autowired private List<Handler> handlers;
  @Autowired private Handler handler;

  @KafkaListener(topics = "all")
  public void all(String id) {
    handlers.forEach(each -> each.handle(id));
  }

  @KafkaListener(topics = "one")
  public void one(String id) {
    handler.handle(id);
  }
}
