package com.example.tolls;

import org.apache.kafka.clients.producer.Producer;

final class TransactionScope implements AutoCloseable {
  private final Producer<String, String> producer;
  private boolean completed;

  TransactionScope(Producer<String, String> producer) {
    this.producer = producer;
    producer.beginTransaction();
  }

  void complete() {
    completed = true;
  }

  @Override
  public void close() {
    if (completed) {
      producer.commitTransaction();
    } else {
      producer.abortTransaction();
    }
  }
}
