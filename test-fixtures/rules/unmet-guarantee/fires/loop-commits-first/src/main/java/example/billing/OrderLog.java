package example.billing;

import java.time.Duration;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

public final class OrderLog {
  public static void main(String[] args) {
    Properties settings = new Properties();
    settings.put("bootstrap.servers", "kafka:9092");
    settings.put("group.id", "order-log");
    settings.put("enable.auto.commit", "false");
    settings.put("auto.offset.reset", "earliest");
    try (KafkaConsumer<String, String> consumer =
        new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of("orders"));
      // eoslint:guarantee[at-least-once]
      while (true) {
        ConsumerRecords<String, String> orders = consumer.poll(Duration.ofSeconds(1)); // expect: unmet-guarantee (error)
        consumer.commitSync(); // expect: commit-before-processing (info)
        for (ConsumerRecord<String, String> order : orders) {
          System.out.println(order.value());
        }
      }
    }
  }
}
