package com.acme;

import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
public class Orders {
  private final KafkaProducer<String, String> producer;

  public Orders() {
    Properties props = new Properties();
    props.put("bootstrap.servers", "kafka:9092");
    props.put("transactional.id", "orders-" + System.getenv("HOSTNAME"));
    producer = new KafkaProducer<>(props);
    producer.initTransactions();
  }

  String blocked(String s) {
    return s;
  }

  java.time.Clock clock() {
    return null;
  }

  @PostMapping("/a")
  public void publish(String order) {
    java.time.Clock c = clock();
    // expect: transactional-producer-shared-across-threads (error)
    producer.beginTransaction(); // expect: transaction-not-completed
    producer.send(new ProducerRecord<>("orders", order));
    producer.commitTransaction();
  }
}
