import java.time.*;
import java.util.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.errors.*;
import org.apache.kafka.common.serialization.*;

public class OrderRelay {
  public static void main(String[] args) throws Exception {
    try (KafkaConsumer<String, String> c = consumer();
        Producer<String, String> producer = create()) {
      producer.initTransactions();
      c.subscribe(List.of("in"));
      while (true) {
        ConsumerRecords<String, String> records = c.poll(Duration.ofMillis(200));
        if (records.isEmpty()) continue;
        producer.beginTransaction();
        Map<TopicPartition, OffsetAndMetadata> m = new HashMap<>();
        for (TopicPartition tp : records.partitions()) {
          for (ConsumerRecord<String, String> r : records.records(tp)) {
            if (r.timestamp() + 60000 > System.currentTimeMillis()) {
              c.seek(tp, r.offset());
              m.put(tp, new OffsetAndMetadata(r.offset()));
              break;
            }
            producer.send(new ProducerRecord<>("out", r.value()));
            m.put(tp, new OffsetAndMetadata(r.offset() + 1));
          }
        }
        producer.sendOffsetsToTransaction(m, c.groupMetadata());
        producer.commitTransaction();
      }
    }
  }

  static Producer<String, String> create() {
    Properties c = new Properties();
    c.put("bootstrap.servers", System.getenv("BROKERS"));
    c.put("transactional.id", "svc-" + System.getenv("POD_NAME"));
    return new KafkaProducer<>(c, new StringSerializer(), new StringSerializer());
  }

  static KafkaConsumer<String, String> consumer() {
    Properties c = new Properties();
    c.put("bootstrap.servers", System.getenv("BROKERS"));
    c.put("group.id", "svc");
    c.put("enable.auto.commit", "false");
    c.put("isolation.level", "read_committed");
    c.put("auto.offset.reset", "earliest");
    return new KafkaConsumer<>(c, new StringDeserializer(), new StringDeserializer());
  }
}
