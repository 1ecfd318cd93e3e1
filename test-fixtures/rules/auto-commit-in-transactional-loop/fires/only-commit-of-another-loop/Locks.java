import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;

class Locks {
  static KafkaConsumer<String, String> open() {
    Properties in = new Properties(); // expect: auto-commit-in-transactional-loop
    in.put("group.id", "locks");
    in.put("isolation.level", "read_committed");
    return new KafkaConsumer<>(in);
  }

  static void watch() {
    try (var watcher = open()) {
      watcher.subscribe(List.of("levels"));
      while (true) {
        watcher.poll(Duration.ofSeconds(1)).forEach(level -> System.out.println(level.value()));
      }
    }
  }

  public static void main(String[] args) throws Exception {
    new Thread(Locks::watch).start();
    Properties out = new Properties();
    out.put("transactional.id", "locks-" + System.getenv("HOSTNAME"));
    try (var consumer = open();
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
