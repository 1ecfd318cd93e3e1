package com.acme;

import java.util.function.Function;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import reactor.core.publisher.Flux;

@Configuration
class Functions {
  @Bean
  Function<String, Long> settle() {
    return Long::valueOf;
  }
}
