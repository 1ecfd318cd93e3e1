package example;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValue;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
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

  private static Properties settings(Config config) {
    Properties settings = new Properties();
    for (Map.Entry<String, ConfigValue> entry : config.entrySet()) {
      settings.put(entry.getKey(), entry.getValue().unwrapped());
    }
    return settings;
  }
}
