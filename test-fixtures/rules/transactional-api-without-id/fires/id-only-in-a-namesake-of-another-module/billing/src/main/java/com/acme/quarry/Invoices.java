package com.acme.quarry;

import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

public final class Invoices {

  public static void main(String[] arguments) {
    StringSerializer text = new StringSerializer();
    try (var producer = new KafkaProducer<>(Settings.ofProducer(), text, text)) {
      producer.initTransactions(); // expect: transactional-api-without-id (error)
      producer.beginTransaction();
      producer.send(new ProducerRecord<>("invoices", arguments[0]));
      producer.commitTransaction();
    }
  }
}
