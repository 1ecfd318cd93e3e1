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

  private final List<String> batch = new ArrayList<>();

  void add(String value) {
    if (batch.isEmpty()) producer.beginTransaction();
    producer.send(new ProducerRecord<>("out", value));
    batch.add(value);
    if (batch.size() >= 100) flush();
  }

  void flush() {
    if (!batch.isEmpty()) {
      producer.commitTransaction();
      batch.clear();
    }
  }

  public static void main(String[] args) throws Exception {
    OrderRelay relay = new OrderRelay();
    try {
      relay.add("header");
      for (String value : args) relay.add(value);
      relay.flush();
    } finally {
      relay.producer.close();
    }
  }

  static Producer<String, String> create() {
    Properties c = new Properties();
    c.put("bootstrap.servers", System.getenv("BROKERS"));
    c.put("transactional.id", "svc-" + System.getenv("POD_NAME"));
    return new KafkaProducer<>(c, new StringSerializer(), new StringSerializer());
  }
}
