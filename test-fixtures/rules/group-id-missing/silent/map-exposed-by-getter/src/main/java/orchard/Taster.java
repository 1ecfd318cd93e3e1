package orchard;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;

public abstract class Taster {
  private Map<String, Object> extras = new HashMap<>();

  public Map<String, Object> getExtras() {
    return extras;
  }

  public void taste() {
    Map<String, Object> settings = new HashMap<>();
    settings.put("bootstrap.servers", "kafka:9092");
    settings.putAll(extras);
    try (KafkaConsumer<String, String> reader = new KafkaConsumer<>(settings)) {
      reader.subscribe(List.of("picks"));
      System.out.println(reader.poll(Duration.ofSeconds(1)).count());
    }
  }
}
