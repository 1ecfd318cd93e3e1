package com.acme;

import java.util.function.Consumer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.kafka.support.KafkaHeaders;
import org.springframework.messaging.Message;

@Configuration
class Functions {
  @Bean
  Consumer<Message<String>> settle() {
    return charge -> {
      System.out.println(charge.getPayload());
      Acknowledgment ack = charge.getHeaders().get(KafkaHeaders.ACKNOWLEDGMENT, Acknowledgment.class);
      if (ack != null) {
        ack.acknowledge();
      }
    };
  }
}
