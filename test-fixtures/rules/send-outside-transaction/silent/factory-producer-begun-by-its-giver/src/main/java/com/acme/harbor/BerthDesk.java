package com.acme.harbor;

import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class BerthDesk {
  private final Producer<String, String> producer;
  private final BerthLog log;

  BerthDesk(ProducerFactory<String, String> factory) {
    producer = factory.createProducer();
    log = new BerthLog(producer);
  }

  @PostMapping("/berths")
  public synchronized void assign(String ship) {
    producer.beginTransaction();
    try {
      log.note(ship);
      producer.commitTransaction();
    } catch (ProducerFencedException fenced) {
      System.exit(1);
    } catch (RuntimeException failure) {
      producer.abortTransaction();
      throw failure;
    }
  }
}
