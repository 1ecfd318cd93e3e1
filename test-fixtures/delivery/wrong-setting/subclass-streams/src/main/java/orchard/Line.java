package orchard;

import java.util.Properties;
import org.apache.kafka.streams.StreamsBuilder;

public class Line {
  public static void main(String[] args) throws Exception {
    Properties settings = new Properties();
    settings.put("bootstrap.servers", "kafka:9092");
    settings.put("application.id", "sorter");
    settings.put("processing.guarantee", "exactly_once_v2");
    StreamsBuilder builder = new StreamsBuilder();
    builder.stream("crates").to("sorted");
    new Sorter(builder.build(), settings).start();
  }
}
