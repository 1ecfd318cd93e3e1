package shop;

import org.apache.kafka.clients.producer.Producer;
import org.springframework.stereotype.Component;

@Component
public class Manager extends com.lib.TxManager {
  Manager(Producer<String, String> p) {
    super(p);
  }
}
