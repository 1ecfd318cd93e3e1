package orchard;

import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.consumer.KafkaConsumer;

public class Scanner extends KafkaConsumer<String, String> {
  public Scanner(Properties settings) {
    super(settings);
    subscribe(List.of("crates"));
  }
}
