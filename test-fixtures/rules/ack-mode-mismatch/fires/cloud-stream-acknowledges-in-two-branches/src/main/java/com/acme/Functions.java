package com.acme;

import java.util.function.Consumer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.kafka.support.KafkaHeaders;
import org.springframework.messaging.Message;

@Configuration
class Functions {
  @Bean
  Consumer<Message<String>> settle(JdbcTemplate jdbc) {
    return message -> {
      if (message.getPayload().isBlank()) {
        message.getHeaders().get(KafkaHeaders.ACKNOWLEDGMENT, Acknowledgment.class).acknowledge(); // expect: ack-mode-mismatch
        return;
      }
      jdbc.update("INSERT INTO charges (id) VALUES (?) ON CONFLICT DO NOTHING", message.getPayload());
      message.getHeaders().get(KafkaHeaders.ACKNOWLEDGMENT, Acknowledgment.class).acknowledge(); // expect: ack-mode-mismatch
    };
  }
}
