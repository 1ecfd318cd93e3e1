package com.acme;

import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

public class Invoices {
  public static void main(String[] args) {
    try (KafkaProducer<String, String> producer = new Producers().forInvoices()) {
      producer.initTransactions();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>("invoices", args[0]));
      producer.commitTransaction();
    }
  }
}
