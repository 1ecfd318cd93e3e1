package com.acme;

import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

public class Orders {
  private final KafkaProducer<String, String> producer;

  public Orders() {
    Properties props = new Properties();
    props.put("bootstrap.servers", "kafka:9092");
    producer = new KafkaProducer<>(props);
  }

  private boolean ready;

  public void publish(String order) {
    if (!ready) {
      // expect: transactional-api-without-id
      producer.initTransactions();
      ready = true;
    }
    producer.beginTransaction();
    producer.send(new ProducerRecord<>("orders", order));
    producer.commitTransaction();
  }
}
