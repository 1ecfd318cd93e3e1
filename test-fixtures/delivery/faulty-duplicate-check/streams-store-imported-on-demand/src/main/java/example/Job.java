package example;

import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.state.Stores;

public class Job {
  public static void main(String[] args) {
    Properties c = new Properties();
    c.put(StreamsConfig.APPLICATION_ID_CONFIG, "orders");
    c.put(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG, "kafka:9092");
    c.put(StreamsConfig.PROCESSING_GUARANTEE_CONFIG, "at_least_once");
    c.put(StreamsConfig.REPLICATION_FACTOR_CONFIG, 3);
    StreamsBuilder b = new StreamsBuilder();
    b.addStateStore(Stores.keyValueStoreBuilder(Stores.persistentKeyValueStore("state"), Serdes.String(), Serdes.String()));
    b.<String, String>stream("orders.in").process(Step::new, "state").to("orders.out");
    new KafkaStreams(b.build(), c).start();
  }
}
