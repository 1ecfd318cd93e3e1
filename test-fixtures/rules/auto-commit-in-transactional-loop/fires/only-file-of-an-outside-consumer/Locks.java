import java.io.FileReader;
import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;

class Locks {
  public static void main(String[] args) throws Exception {
    Properties in = new Properties();
    in.load(new FileReader(args[0]));
    Properties out = new Properties();
    out.put("transactional.id", "locks-" + System.getenv("HOSTNAME"));
    try (var consumer = new KafkaConsumer<String, String>(in);
        var producer = new KafkaProducer<String, String>(out)) {
      producer.initTransactions();
      consumer.subscribe(List.of("boats"));
      while (true) {
        ConsumerRecords<String, String> boats = consumer.poll(Duration.ofSeconds(1));
        producer.beginTransaction();
        boats.forEach(boat -> producer.send(new ProducerRecord<>("fees", boat.value())));
        producer.sendOffsetsToTransaction(boats.nextOffsets(), consumer.groupMetadata());
        producer.commitTransaction();
      }
    }
  }
}
