package orchard;

import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

public class Shipper {
  public static void main(String[] args) {
    try (KafkaProducer<String, String> writer = Clients.writer()) {
      writer.initTransactions();
      writer.beginTransaction(); // expect: transaction-not-completed
      for (String crate : args) {
        writer.send(new ProducerRecord<>("crates", crate));
      }
    }
  }
}
