package com.example.profiles;

import java.util.Properties;
import javax.sql.DataSource;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.Consumed;

public class ProfileExport {
  public KafkaStreams start(DataSource reporting) {
    ProfileWriter writer = new ProfileWriter(reporting);
    StreamsBuilder builder = new StreamsBuilder();
    builder.stream("profiles", Consumed.with(Serdes.String(), Serdes.String()))
        .filter((user, profile) -> profile != null)
        .foreach(writer::write);

    Properties config = new Properties();
    config.put("application.id", "profile-export");
    config.put("bootstrap.servers", "kafka:9092");
    config.put(StreamsConfig.consumerPrefix("isolation.level"), "read_committed");
    KafkaStreams streams = new KafkaStreams(builder.build(), config);
    streams.start();
    return streams;
  }
}
