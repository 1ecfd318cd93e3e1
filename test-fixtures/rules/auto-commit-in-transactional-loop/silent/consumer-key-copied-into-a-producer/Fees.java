import java.util.*;
import org.apache.kafka.clients.producer.*;

class Fees {
  public static void main(String[] args) {
    Properties out = new Properties();
    out.put("transactional.id", "locks-" + System.getenv("HOSTNAME"));
    out.put("enable.auto.commit", "true");
    try (var producer = new KafkaProducer<String, String>(out)) {
      producer.initTransactions();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>("fees", args[0]));
      producer.commitTransaction();
    }
  }
}
