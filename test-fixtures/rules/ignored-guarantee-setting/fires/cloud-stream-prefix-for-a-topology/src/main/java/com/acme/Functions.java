package com.acme;

import java.util.function.Function;
import org.apache.kafka.streams.kstream.KStream;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration
class Functions {
  @Bean
  Function<KStream<String, String>, KStream<String, String>> settle() {
    return charges -> charges.mapValues(charge -> charge.strip());
  }
}
