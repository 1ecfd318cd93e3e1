package com.example.ferry;

import java.util.Properties;
import org.apache.kafka.streams.StreamsConfig;

public final class Settings {
  public static Properties plain() {
    return of(false);
  }

  public static Properties exact() {
    return of(true);
  }

  private static Properties of(boolean exact) {
    Properties settings = new Properties();
    settings.put("application.id", "ferry-counter");
    settings.put("bootstrap.servers", "kafka:9092");
    // expect: streams-guarantee-value-removed
    settings.put(StreamsConfig.PROCESSING_GUARANTEE_CONFIG, exact ? "exactly_once" : "at_least_once");
    return settings;
  }
}
