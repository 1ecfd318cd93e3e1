package orchard;

import com.vendor.Tracing;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.consumer.KafkaConsumer;

public class Taster {
  public static void main(String[] args) {
    Properties settings = new Properties();
    settings.put("bootstrap.servers", "kafka:9092");
    Tracing.inSpan("configure", () -> settings.put("group.id", "tasters"));
    KafkaConsumer<String, String> consumer = new KafkaConsumer<>(settings);
    consumer.subscribe(List.of("crates"));
    while (true) {
      consumer.poll(Duration.ofSeconds(1)).forEach(System.out::println);
    }
  }
}
