package com.example.tolls;

import org.apache.kafka.clients.producer.Producer;

final class TransactionScope implements AutoCloseable {
  private final Producer<String, String> producer;

  TransactionScope(Producer<String, String> producer) {
    this.producer = producer;
    producer.beginTransaction();
  }

  @Override
  public void close() {
    producer.commitTransaction();
  }
}
