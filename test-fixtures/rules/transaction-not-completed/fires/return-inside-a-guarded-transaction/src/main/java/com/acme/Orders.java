package com.acme;

import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

public class Orders {
  private final KafkaProducer<String, String> producer;

  public Orders() {
    Properties props = new Properties();
    props.put("bootstrap.servers", "kafka:9092");
    props.put("transactional.id", "orders-" + System.getenv("HOSTNAME"));
    producer = new KafkaProducer<>(props);
    producer.initTransactions();
  }

  public void publish(String order) {
    if (order.startsWith("x")) {
      // expect: transaction-not-completed (unproven)
      producer.beginTransaction();
      if (order.length() > 9) {
        return;
      }
      producer.send(new ProducerRecord<>("orders", order));
      producer.commitTransaction();
    }
  }
}
