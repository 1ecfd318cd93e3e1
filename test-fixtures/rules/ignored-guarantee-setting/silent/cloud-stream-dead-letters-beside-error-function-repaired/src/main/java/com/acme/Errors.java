package com.acme;

import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.messaging.support.ErrorMessage;

@Configuration
class Errors {
  private static final Logger log = LoggerFactory.getLogger(Errors.class);

  @Bean
  Consumer<ErrorMessage> onFailure(JdbcTemplate jdbc) {
    return error -> jdbc.update("INSERT INTO parked (error) VALUES (?)", error.toString());
  }
}
