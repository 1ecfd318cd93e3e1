package shop;

import java.time.Duration;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.KStream;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.annotation.EnableKafkaStreams;

@Configuration
@EnableKafkaStreams
public class Topo {
  private final Rules rules = new Rules();

  @Bean
  KStream<String, String> joined(StreamsBuilder builder) {
    Rules local = new Rules();
    KStream<String, String> a = builder.stream("a");
    KStream<String, String> b = builder.stream("b");
    KStream<String, String> joined =
        a.join(b, this::decide, JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofSeconds(10)));
    joined.mapValues(rules::grade).mapValues(local::grade).mapValues(Rules::label).to("c");
    return joined;
  }

  private String decide(String left, String right) {
    return left + right;
  }

  static class Rules {
    String grade(String value) {
      return value + "!";
    }

    static String label(String key, String value) {
      return key + value;
    }
  }
}
