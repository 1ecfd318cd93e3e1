package com.example.audit;

import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.RecordMetadata;

class SendErrors implements Callback {
  private volatile Exception last;

  @Override
  public void onCompletion(RecordMetadata metadata, Exception exception) {
    if (exception != null) {
      last = exception;
    }
  }

  void throwIfAny() {
    if (last != null) {
      throw new IllegalStateException("An audit event was not mirrored", last);
    }
  }
}
