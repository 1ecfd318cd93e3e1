import java.util.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.errors.*;
import org.apache.kafka.common.serialization.*;

public class OrderRelay {
  private final Producer<String, String> producer = create();

  public OrderRelay() {
    producer.initTransactions();
  }

  public synchronized void put(List<String> vs) {
    try {
      for (String value : vs) {
        try {
          producer.beginTransaction(); // expect: transaction-not-completed (unproven)
          producer.send(new ProducerRecord<>("out", value));
          producer.commitTransaction();
        } catch (KafkaException e) { // expect: unchecked-send (info)
          org.apache.commons.lang3.exception.ExceptionUtils.rethrow(e);
        }
      }
    } catch (RuntimeException e) {
      producer.close();
      throw e;
    }
  }

  static Producer<String, String> create() {
    Properties c = new Properties();
    c.put("bootstrap.servers", System.getenv("BROKERS"));
    c.put("transactional.id", "svc-" + System.getenv("POD_NAME"));
    return new KafkaProducer<>(c, new StringSerializer(), new StringSerializer());
  }
}
