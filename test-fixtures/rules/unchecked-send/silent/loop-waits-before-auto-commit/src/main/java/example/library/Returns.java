package example.library;

import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Auto-commit runs in the next poll, when every send is confirmed. */
final class Returns {

  private final KafkaConsumer<String, String> consumer;
  private final KafkaProducer<String, String> producer;

  Returns(String servers) {
    Properties in = new Properties();
    in.put("bootstrap.servers", servers);
    in.put("group.id", "library");
    in.put("auto.offset.reset", "earliest");
    in.put("enable.auto.commit", "true");
    consumer = new KafkaConsumer<>(in, new StringDeserializer(), new StringDeserializer());
    Properties out = new Properties();
    out.put("bootstrap.servers", servers);
    producer = new KafkaProducer<>(out, new StringSerializer(), new StringSerializer());
  }

  void run() throws ExecutionException, InterruptedException {
    consumer.subscribe(List.of("returns"));
    while (true) {
      ConsumerRecords<String, String> records = consumer.poll(Duration.ofSeconds(1));
      for (ConsumerRecord<String, String> record : records) {
        producer.send(new ProducerRecord<>("loans-closed", record.key(), record.value())).get();
      }
    }
  }
}
