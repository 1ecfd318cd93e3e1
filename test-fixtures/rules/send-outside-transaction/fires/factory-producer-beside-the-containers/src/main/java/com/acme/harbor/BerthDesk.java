package com.acme.harbor;

import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.stereotype.Component;

@Component
class BerthDesk {
  private final ProducerFactory<String, String> factory;

  BerthDesk(ProducerFactory<String, String> factory) {
    this.factory = factory;
  }

  @KafkaListener(topics = "arrivals")
  public void assign(String ship) {
    try (Producer<String, String> producer = factory.createProducer()) {
      // expect: send-outside-transaction (error)
      producer.send(new ProducerRecord<>("berths", ship));
    }
  }
}
