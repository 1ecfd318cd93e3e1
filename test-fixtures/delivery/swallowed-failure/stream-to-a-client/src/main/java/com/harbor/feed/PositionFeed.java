package com.harbor.feed;

import io.grpc.stub.StreamObserver;
import org.apache.kafka.clients.consumer.ConsumerRecord;

public class PositionFeed {
  private final StreamObserver<String> client;

  public PositionFeed(StreamObserver<String> client) {
    this.client = client;
  }

  public void process(ConsumerRecord<String, String> position) {
    try {
      client.onNext(position.value());
    } catch (Exception e) {
      e.printStackTrace();
    }
  }
}
