package example;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.List;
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
    settings.put("bootstrap.servers", config.getString("bootstrap.servers"));
    settings.put("group.id", config.getString("group.id"));
    if (config.hasPath("isolation")) {
      settings.put("isolation.level", config.getString("isolation"));
    }
    return settings;
  }
}
