package orchard;

import java.time.Duration;
import java.util.Properties;
import org.apache.kafka.clients.consumer.ConsumerRecord;

public class Line {
  public static void main(String[] args) throws Exception {
    Properties settings = new Properties();
    settings.put("bootstrap.servers", "kafka:9092");
    settings.put("group.id", "line");
    settings.put("enable.auto.commit", "false");
    try (Scanner scanner = new Scanner(settings);
        Labeler labeler = new Labeler(output())) {
      while (true) {
        var crates = scanner.poll(Duration.ofSeconds(1));
        for (ConsumerRecord<String, String> crate : crates) {
          labeler.label(crate.value()).get();
        }
        scanner.commitSync();
      }
    }
  }

  private static Properties output() {
    Properties settings = new Properties();
    settings.put("bootstrap.servers", "kafka:9092");
    return settings;
  }
}
