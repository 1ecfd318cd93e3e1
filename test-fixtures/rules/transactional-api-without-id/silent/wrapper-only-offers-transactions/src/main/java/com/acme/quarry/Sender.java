package com.acme.quarry;

import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

public class Sender {
  private final KafkaProducer<String, String> producer;

  public Sender(String servers) {
    Properties settings = new Properties();
    settings.put("bootstrap.servers", servers);
    producer = new KafkaProducer<>(settings);
  }

  public void initTransactions() {
    producer.initTransactions();
  }

  public void beginTransaction() {
    producer.beginTransaction();
  }

  public void commitTransaction() {
    producer.commitTransaction();
  }

  public void send(String load) throws Exception {
    producer.send(new ProducerRecord<>("loads", load)).get();
  }
}
