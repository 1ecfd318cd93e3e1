package com.acme;

import java.util.function.Consumer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;

@Configuration
class Functions {
  @Bean
  Consumer<String> settle(JdbcTemplate jdbc) {
    return charge -> jdbc.update("INSERT INTO charges (id) VALUES (?) ON CONFLICT DO NOTHING", charge);
  }
}
