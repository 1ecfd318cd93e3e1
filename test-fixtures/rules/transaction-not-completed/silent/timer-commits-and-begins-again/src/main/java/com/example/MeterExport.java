package com.example;

import java.util.Properties;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

public class MeterExport {
  private final Producer<String, String> producer;

  MeterExport() {
    Properties settings = new Properties();
    settings.put("bootstrap.servers", "kafka:9092");
    settings.put("transactional.id", "meters-" + System.getenv("HOSTNAME"));
    settings.put("transaction.timeout.ms", "240000"); // expect: transaction-timeout-too-long (info)
    producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    producer.initTransactions();
    producer.beginTransaction();
  }

  synchronized void write(String reading) {
    producer.send(new ProducerRecord<>("readings", reading));
  }

  synchronized void seal() {
    producer.commitTransaction();
    producer.beginTransaction();
  }

  public static void main(String[] args) { // expect: unchecked-send (info)
    MeterExport export = new MeterExport();
    ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    clock.scheduleAtFixedRate(export::seal, 2, 2, TimeUnit.MINUTES); // expect: unchecked-send (info)
    new java.util.Scanner(System.in).forEachRemaining(export::write);
  }
}
