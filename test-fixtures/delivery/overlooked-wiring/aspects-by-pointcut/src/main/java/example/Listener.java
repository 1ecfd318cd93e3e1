package example;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
public class Listener {
  @Autowired private Carts carts;

  @KafkaListener(topics = "plain")
  public void plain(String id) {
    carts.plain(id);
  }

  @KafkaListener(topics = "quietInTransaction")
  public void quietInTransaction(String id) {
    carts.quietInTransaction(id);
  }

  @KafkaListener(topics = "audited")
  public void audited(String id) {
    carts.audited(id);
  }

  @KafkaListener(topics = "swallowed")
  public void swallowed(String id) {
    carts.quiet(id);
  }

  @KafkaListener(topics = "quietListener")
  public void quietListener(String id) {
    carts.plain(id);
  }
}
