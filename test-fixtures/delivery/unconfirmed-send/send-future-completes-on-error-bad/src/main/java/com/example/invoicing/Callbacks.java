package com.example.invoicing;

import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.RecordMetadata;

final class Callbacks {
  static Callback completing(CompletableFuture<RecordMetadata> future) {
    return (metadata, exception) -> future.complete(metadata);
  }
}
