package example;

import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

public class Bids {
  public void place(String bid) {
    Map<String, Object> settings =
        Map.of("bootstrap.servers", "kafka:9092", "transactional.id", System.getenv("HOSTNAME"));
    try (var producer = new KafkaProducer<String, String>(settings)) {
      producer.initTransactions();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>("bids", bid));
      producer.commitTransaction();
    }
  }
}
