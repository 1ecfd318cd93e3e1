package orchard;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

public class Handover {
  public static void main(String[] args) throws Exception {
    ExecutorService pool = Executors.newSingleThreadExecutor();
    try (KafkaProducer<String, String> writer = Clients.writer()) {
      writer.initTransactions();
      writer.beginTransaction();
      writer.send(new ProducerRecord<>("crates", "plums"));
      pool.submit(writer::commitTransaction).get();
    }
    pool.shutdown();
  }
}
