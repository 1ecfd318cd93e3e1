package com.shelfwise.pricing;

import java.io.IOException;
import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

public final class PriceFeed {
  public static void main(String[] args) throws IOException {
    Properties settings = new Properties();
    settings.load(PriceFeed.class.getResourceAsStream("/producer.properties"));
    try (KafkaProducer<String, String> producer = new KafkaProducer<>(settings)) {
      producer.initTransactions();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>("prices", args[0]));
      producer.commitTransaction();
    }
  }
}
