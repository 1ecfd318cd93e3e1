package com.acme;

import com.vendor.Batches;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

public class Orders {
  public static void main(String[] args) throws Exception {
    String order = args[0];
    Properties props = new Properties();
    props.put("bootstrap.servers", "kafka:9092");
    props.put("transactional.id", "orders-" + System.getenv("HOSTNAME"));
    try (KafkaProducer<String, String> producer = new KafkaProducer<>(props)) {
      producer.initTransactions();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>("orders", order));
      Batches.next(List.<Runnable>of(() -> producer.commitTransaction())); // expect: external-effect-in-transaction (info)
    }
  }
}
