import java.time.*;
import java.util.*;
import java.util.concurrent.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.errors.*;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.*;

public class OrderRelay {
  private final CountDownLatch stop = new CountDownLatch(1);

  public void shutdown() {
    stop.countDown();
  }

  public void run() {
    try (KafkaConsumer<String, String> c = consumer();
        Producer<String, String> producer = create()) {
      producer.initTransactions();
      c.subscribe(List.of("in"));
      while (stop.getCount() > 0) {
        ConsumerRecords<String, String> records = c.poll(Duration.ofMillis(200));
        if (records.isEmpty()) continue;
        try {
          producer.beginTransaction();
          for (ConsumerRecord<String, String> r : records) {
            producer.send(new ProducerRecord<>("out", r.key(), r.value()));
          }
          producer.sendOffsetsToTransaction(offsets(records), c.groupMetadata());
          producer.commitTransaction();
        } catch (ProducerFencedException
            | InvalidProducerEpochException
            | OutOfOrderSequenceException
            | AuthorizationException
            | TimeoutException
            | InterruptException e) {
          throw e;
        } catch (KafkaException e) {
          producer.abortTransaction(); // expect: abort-without-rewind (unproven)
          shutdown();
        }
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

  static Map<TopicPartition, OffsetAndMetadata> offsets(ConsumerRecords<String, String> records) {
    Map<TopicPartition, OffsetAndMetadata> m = new HashMap<>();
    for (ConsumerRecord<String, String> r : records) {
      m.put(new TopicPartition(r.topic(), r.partition()), new OffsetAndMetadata(r.offset() + 1));
    }
    return m;
  }
}
