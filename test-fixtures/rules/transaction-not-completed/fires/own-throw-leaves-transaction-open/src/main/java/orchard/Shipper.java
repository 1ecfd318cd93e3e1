package orchard;

import java.util.List;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

public class Shipper {
  private final KafkaProducer<String, String> writer = Clients.writer();

  public Shipper() {
    writer.initTransactions();
  }

  public void ship(List<String> crates) {
    writer.beginTransaction(); // expect: transaction-not-completed (unproven)
    for (String crate : crates) {
      if (crate.isBlank()) {
        throw new IllegalArgumentException("a crate without a label");
      }
      writer.send(new ProducerRecord<>("crates", crate));
    }
    writer.commitTransaction();
  }
}
