package com.acme.harbor;

import java.util.function.Function;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration
class Crane {
  @Bean
  Function<String, String> unload() {
    return ship -> {
      try {
        Thread.sleep(2_000); // expect: poll-interval-shorter-than-transaction
      } catch (InterruptedException stopped) {
        throw new IllegalStateException(stopped);
      }
      return ship;
    };
  }
}
