package com.harbor;

import java.util.Optional;
import java.util.Properties;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration
public class Clients {

  @Bean
  Supplier<Consumer<String, String>> consumers() {
    return () ->
        new KafkaConsumer<>(
            Optional.ofNullable(System.getenv("GROUP"))
                .map(group -> new Settings(group))
                .map(settings -> settings.complete())
                .map(settings -> settings.values)
                .orElseThrow());
  }

  private static final class Settings {
    final Properties values = new Properties();

    Settings(String group) {
      values.put("group.id", group);
    }

    Settings complete() {
      values.put("isolation.level", "read_committed");
      values.put("enable.auto.commit", "true"); // expect: auto-commit-in-transactional-loop (error)
      return this;
    }
  }
}
