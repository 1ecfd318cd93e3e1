package port;

import java.util.function.Consumer;
import org.apache.kafka.streams.kstream.KStream;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration
class Tally {
  @Bean
  Consumer<KStream<String, String>> count() {
    return boxes -> boxes.groupByKey().count();
  }
}
