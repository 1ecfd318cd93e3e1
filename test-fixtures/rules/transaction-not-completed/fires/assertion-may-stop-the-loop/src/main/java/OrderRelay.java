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

  private KafkaException failure;

  public synchronized void put(List<String> vs) {
    for (String value : vs) {
      com.google.common.base.Preconditions.checkState(failure == null, "broken");
      try {
        producer.beginTransaction(); // expect: transaction-not-completed (unproven)
        producer.send(new ProducerRecord<>("out", value));
        producer.commitTransaction();
      } catch (KafkaException e) { // expect: unchecked-send (info)
        failure = e;
      }
    }
  }

  public synchronized void close() {
    producer.close();
    if (failure != null) throw failure;
  }

  static Producer<String, String> create() {
    Properties c = new Properties();
    c.put("bootstrap.servers", System.getenv("BROKERS"));
    c.put("transactional.id", "svc-" + System.getenv("POD_NAME"));
    return new KafkaProducer<>(c, new StringSerializer(), new StringSerializer());
  }
}
