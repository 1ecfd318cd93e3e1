package shop;

import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

public class AtomicSink implements Sink {
  private final Producer<String, String> producer;

  AtomicSink() {
    Properties config = new Properties();
    config.put("bootstrap.servers", "kafka:9092");
    config.put("transactional.id", "shop-" + System.getenv("HOSTNAME"));
    producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    producer.initTransactions();
  }

  public void open() {}

  public void put(String order) {
    try {
      producer.beginTransaction(); // expect: transaction-not-completed (error)
      producer.send(new ProducerRecord<>("receipts", order)).get(); // expect: redundant-flush-or-get-in-transaction (info)
      producer.commitTransaction();
    } catch (Exception e) { // expect: unchecked-send (info)
      e.printStackTrace();
    }
  }
}
