package com.acme.harbor;

import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** The transactions of BerthDesk are on other producers of the factory. */
@Component
class Tides {
  private final Producer<String, String> producer;

  Tides(ProducerFactory<String, String> factory) {
    producer = factory.createProducer();
  }

  @Scheduled(fixedRate = 60_000)
  public void publish() {
    // expect: send-outside-transaction (error)
    producer.send(new ProducerRecord<>("tides", "high"));
  }
}
