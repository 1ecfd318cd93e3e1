package example;

import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

public class KafkaOutlet implements Outlet {
  private final KafkaProducer<String, String> producer;

  public KafkaOutlet() {
    producer = new KafkaProducer<>(Map.of("transactional.id", System.getenv("HOSTNAME")));
    producer.initTransactions();
  }

  public void begin() {
    producer.beginTransaction();
  }

  @Override
  public void emit(String ticket) {
    producer.send(new ProducerRecord<>("tickets", ticket));
  }

  public void commit() {
    producer.commitTransaction();
  }
}
