package shop;

import jakarta.annotation.PostConstruct;
import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Service;

@Service
public class Receipts {
  private Producer<String, String> producer;

  @Value("${app.atomic}")
  private boolean atomic;

  @PostConstruct
  void start() {
    Properties config = new Properties();
    config.put("bootstrap.servers", "kafka:9092");
    if (atomic) {
      config.put("transactional.id", "shop-" + System.getenv("HOSTNAME"));
      producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
      producer.initTransactions();
    } else {
      producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    }
  }

  public synchronized void put(String order) {
    try {
      if (atomic) {
        producer.beginTransaction(); // expect: transaction-not-completed (error)
      }
      producer.send(new ProducerRecord<>("receipts", order)).get();
      if (atomic) {
        producer.commitTransaction();
      }
    } catch (Exception e) { // expect: failure-skipped-then-committed
      e.printStackTrace();
    }
  }
}
