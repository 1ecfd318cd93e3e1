package orchard;

import java.util.Properties;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.Topology;

public class Sorter extends KafkaStreams {
  public Sorter(Topology topology, Properties settings) {
    super(topology, settings);
  }
}
