package com.acme.harbor;

import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class BerthDesk {
  private final ProducerFactory<String, String> factory;

  BerthDesk(ProducerFactory<String, String> factory) {
    this.factory = factory;
  }

  @PostMapping("/berths")
  public void assign(String ship) throws Exception {
    try (Producer<String, String> producer = factory.createProducer()) {
      producer.send(new ProducerRecord<>("berths", ship)).get();
    }
  }
}
