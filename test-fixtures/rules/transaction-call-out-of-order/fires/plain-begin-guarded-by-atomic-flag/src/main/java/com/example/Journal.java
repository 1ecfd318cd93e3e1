package com.example;

import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

public class Journal {
  private final AtomicBoolean open = new AtomicBoolean();
  private final Producer<String, String> producer = new KafkaProducer<>(
      Map.of("bootstrap.servers", "kafka:9092", "transactional.id", "journal-" + System.getenv("HOSTNAME")),
      new StringSerializer(), new StringSerializer());

  public Journal(boolean eager) {
    producer.initTransactions();
    if (eager) {
      ensureOpen();
    }
  }

  private void ensureOpen() {
    if (!open.get()) {
      start();
      open.set(true);
    }
  }

  private void start() {
    producer.beginTransaction();
  }

  public static void main(String[] args) {
    Journal journal = new Journal(true);
    try {
      while (true) {
        journal.write(List.of(args));
        journal.seal();
      }
    } finally {
      journal.producer.close();
    }
  }

  public synchronized void write(List<String> entries) {
    for (String entry : entries) {
      ensureOpen();
      producer.send(new ProducerRecord<>("journal", entry));
    }
  }

  public synchronized void seal() {
    if (open.compareAndSet(true, false)) {
      producer.commitTransaction(); // expect: transaction-call-out-of-order (unproven)
    }
  }
}
