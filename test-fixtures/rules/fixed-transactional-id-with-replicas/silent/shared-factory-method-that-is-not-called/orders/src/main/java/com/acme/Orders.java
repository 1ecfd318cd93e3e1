package com.acme;

import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

public class Orders {
  private final KafkaProducer<String, String> producer = new Producers().plain();

  public void publish(String id) throws Exception {
    producer.send(new ProducerRecord<>("orders", id)).get();
  }
}
