package orchard;

import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

public class Shipper {
  public static void main(String[] args) {
    try (KafkaProducer<String, String> writer = Clients.writer()) {
      Names.crates = args[0];
      writer.initTransactions();
      writer.beginTransaction();
      writer.send(new ProducerRecord<>(Names.crates, "plums"));
      writer.commitTransaction();
    }
  }
}
