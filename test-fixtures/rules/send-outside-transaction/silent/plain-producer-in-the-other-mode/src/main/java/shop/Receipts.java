package shop;

import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

public class Receipts {
  private Producer<String, String> producer;
  private final boolean atomic;

  Receipts(boolean atomic) {
    this.atomic = atomic;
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

  public void put(String order) {
    if (!atomic) {
      producer.send(new ProducerRecord<>("receipts", order));
      return;
    }
    try {
      producer.beginTransaction();
      producer.send(new ProducerRecord<>("receipts", order)).get(); // expect: redundant-flush-or-get-in-transaction (info)
      producer.commitTransaction();
    } catch (Exception e) {
      producer.abortTransaction(); // expect: abort-on-fatal-error
    }
  }
}
