import java.util.*;
import java.util.concurrent.atomic.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.errors.*;
import org.apache.kafka.common.serialization.*;

public class OrderRelay {
  private final AtomicReference<Producer<String, String>> ref = new AtomicReference<>();

  private Producer<String, String> get() {
    Producer<String, String> producer = ref.get();
    if (producer == null) {
      producer = create();
      producer.initTransactions();
      ref.set(producer);
    }
    return producer;
  }

  public synchronized void put(String value) {
    try {
      get().beginTransaction();
      get().send(new ProducerRecord<>("out", value));
      get().commitTransaction();
    } catch (KafkaException e) {
      Producer<String, String> old = ref.getAndSet(null);
      if (old != null) old.close();
      throw e;
    }
  }

  public static void main(String[] args) throws Exception {
    OrderRelay relay = new OrderRelay();
    for (String value : args) relay.put(value);
    relay.get().close();
  }

  static Producer<String, String> create() {
    Properties c = new Properties();
    c.put("bootstrap.servers", System.getenv("BROKERS"));
    c.put("transactional.id", "svc-" + System.getenv("POD_NAME")); // expect: transactional-id-shared-in-process (unproven)
    return new KafkaProducer<>(c, new StringSerializer(), new StringSerializer());
  }
}
