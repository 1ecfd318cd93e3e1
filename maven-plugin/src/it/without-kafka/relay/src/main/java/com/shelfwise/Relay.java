package com.shelfwise;

import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

class Relay {
  public static void main(String[] args) {
    try (var producer = new KafkaProducer<String, String>(Map.of("transactional.id", args[0]))) {
      producer.initTransactions();
      producer.beginTransaction();
      new Payments().charge(args[1]);
      producer.send(new ProducerRecord<>("orders", args[1]));
      producer.commitTransaction();
    }
  }
}
