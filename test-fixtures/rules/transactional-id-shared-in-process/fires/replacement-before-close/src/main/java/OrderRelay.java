import java.util.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.errors.*;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.*;

public class OrderRelay {
  private Producer<String, String> producer = ready();

  static Producer<String, String> ready() {
    Producer<String, String> producer = create();
    producer.initTransactions();
    return producer;
  }

  public synchronized void reloadCredentials() {
    Producer<String, String> old = producer;
    producer = ready();
    old.close();
  }

  public synchronized void put(String value) {
    producer.beginTransaction();
    try {
      producer.send(new ProducerRecord<>("out", value));
      producer.commitTransaction();
    } catch (ProducerFencedException
        | InvalidProducerEpochException
        | OutOfOrderSequenceException
        | AuthorizationException
        | TimeoutException
        | InterruptException e) {
      throw e;
    } catch (KafkaException e) {
      producer.abortTransaction();
      throw e;
    }
  }

  public static void main(String[] args) throws Exception {
    OrderRelay relay = new OrderRelay();
    relay.reloadCredentials();
    for (String value : args) relay.put(value);
    relay.producer.close();
  }

  static Producer<String, String> create() {
    Properties c = new Properties();
    c.put("bootstrap.servers", System.getenv("BROKERS"));
    c.put("transactional.id", "svc-" + System.getenv("POD_NAME")); // expect: transactional-id-shared-in-process (unproven)
    return new KafkaProducer<>(c, new StringSerializer(), new StringSerializer());
  }
}
