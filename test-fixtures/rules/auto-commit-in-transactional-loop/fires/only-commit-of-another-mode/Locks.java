import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;

class Locks {
  public static void main(String[] args) throws Exception {
    boolean eos = Boolean.getBoolean("eos");
    Properties in = new Properties(); // expect: auto-commit-in-transactional-loop
    in.put("group.id", "locks");
    in.put("isolation.level", "read_committed");
    Properties out = new Properties();
    out.put("transactional.id", "locks-" + System.getenv("HOSTNAME"));
    try (var consumer = new KafkaConsumer<String, String>(in);
        var producer = new KafkaProducer<String, String>(out)) {
      producer.initTransactions();
      consumer.subscribe(List.of("boats"));
      while (true) {
        ConsumerRecords<String, String> boats = consumer.poll(Duration.ofSeconds(1));
        if (!eos) {
          boats.forEach(boat -> System.out.println(boat.value()));
          continue;
        }
        producer.beginTransaction();
        boats.forEach(boat -> producer.send(new ProducerRecord<>("fees", boat.value())));
        producer.sendOffsetsToTransaction(boats.nextOffsets(), consumer.groupMetadata());
        producer.commitTransaction();
      }
    }
  }
}
