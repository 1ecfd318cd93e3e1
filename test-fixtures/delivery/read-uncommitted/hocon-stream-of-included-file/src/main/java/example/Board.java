package example;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.KafkaConsumer;

public class Board {
  private static final Config CONFIG = ConfigFactory.load();

  public static void main(String[] args) {
    try (var consumer = new KafkaConsumer<String, String>(settings(CONFIG.getConfig("board.consumer")))) {
      consumer.subscribe(List.of(CONFIG.getString("board.topic")));
      while (true) {
        consumer.poll(Duration.ofSeconds(1)).forEach(bid -> System.out.println(bid.value()));
      }
    }
  }

  private static Map<String, Object> settings(Config config) {
    return config.entrySet().stream()
        .filter(entry -> !entry.getKey().equals("topic"))
        .collect(Collectors.toMap(Map.Entry::getKey, entry -> entry.getValue().unwrapped()));
  }
}
