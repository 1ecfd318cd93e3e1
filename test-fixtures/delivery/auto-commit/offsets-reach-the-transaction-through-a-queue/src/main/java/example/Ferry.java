package example;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

public class Ferry {
  private final BlockingQueue<ConsumerRecords<String, String>> waiting = new LinkedBlockingQueue<>();

  public void read() throws InterruptedException {
    KafkaConsumer<String, String> consumer =
        new KafkaConsumer<>(
            Map.of("bootstrap.servers", "kafka:9092", "group.id", "ferry", "isolation.level", "read_committed"));
    consumer.subscribe(List.of("cars"));
    while (true) {
      waiting.put(consumer.poll(Duration.ofSeconds(1)));
    }
  }

  public void write(Producer<String, String> producer) throws InterruptedException {
    while (true) {
      ConsumerRecords<String, String> cars = waiting.take();
      producer.beginTransaction();
      cars.forEach(car -> producer.send(new ProducerRecord<>("boarded", car.value())));
      producer.sendOffsetsToTransaction(cars.nextOffsets(), new ConsumerGroupMetadata("ferry"));
      producer.commitTransaction();
    }
  }
}
