package com.acme.harbor;

import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.springframework.stereotype.Component;

@Component
public class BerthLog {
  private final Producer<String, String> producer;

  BerthLog(Producer<String, String> producer) {
    this.producer = producer;
  }

  public void note(String ship) {
    producer.send(new ProducerRecord<>("berths", ship));
  }
}
