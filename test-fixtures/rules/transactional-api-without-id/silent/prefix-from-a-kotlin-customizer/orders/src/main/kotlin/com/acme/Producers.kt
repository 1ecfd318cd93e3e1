package com.acme

import org.springframework.boot.autoconfigure.kafka.DefaultKafkaProducerFactoryCustomizer
import org.springframework.context.annotation.Bean
import org.springframework.context.annotation.Configuration

@Configuration
class Producers {
  @Bean
  fun prefix() = DefaultKafkaProducerFactoryCustomizer { it.setTransactionIdPrefix(System.getenv("POD_NAME")) }
}
