package com.example.labs;

import io.smallrye.reactive.messaging.annotations.Blocking;
import io.smallrye.reactive.messaging.kafka.Record;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.eclipse.microprofile.reactive.messaging.Incoming;

@ApplicationScoped
public class ResultConsumer {
  @Inject Notices notices;

  @Blocking
  @Incoming("results")
  public void onResult(Record<String, String> result) {
    notices.announce(result.key(), result.value());
  }
}
