package example;

import java.util.Properties;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.springframework.jdbc.core.JdbcTemplate;

public class Garden {
  private static final JdbcTemplate JDBC = new JdbcTemplate();

  public static void main(String[] args) {
    start(copy(), "copy");
    start(print(), "print");
  }

  static StreamsBuilder copy() {
    StreamsBuilder builder = new StreamsBuilder();
    builder.stream("beds").to("copies");
    return builder;
  }

  static StreamsBuilder print() {
    StreamsBuilder builder = new StreamsBuilder();
    builder.stream("seeds")
        .foreach(
            (id, seed) -> {
              try {
                JDBC.update("INSERT INTO seeds (note) VALUES (?)", seed);
              } catch (RuntimeException failure) {
                failure.printStackTrace();
              }
            });
    return builder;
  }

  static void start(StreamsBuilder builder, String id) {
    Properties settings = new Properties();
    settings.put("application.id", id);
    settings.put("bootstrap.servers", "kafka:9092");
    new KafkaStreams(builder.build(), settings).start();
  }
}
