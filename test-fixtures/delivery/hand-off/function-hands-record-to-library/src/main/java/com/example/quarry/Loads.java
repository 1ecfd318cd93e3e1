package com.example.quarry;

import com.vendor.actors.Ask;
import java.util.Properties;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;

public class Loads {
  record Weigh(Object replyTo, String load) {}

  public static void main(String[] args) {
    Properties settings = new Properties();
    settings.put("application.id", "loads");
    settings.put("processing.guarantee", "exactly_once_v2");
    StreamsBuilder builder = new StreamsBuilder();
    builder
        .<String, String>stream("loads")
        .foreach((key, load) -> Ask.ask("scale", replyTo -> new Weigh(replyTo, load)).join());
    new KafkaStreams(builder.build(), settings).start();
  }
}
