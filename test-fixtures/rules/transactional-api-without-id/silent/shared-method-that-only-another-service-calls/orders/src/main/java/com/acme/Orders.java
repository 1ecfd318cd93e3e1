package com.acme;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

@Service
public class Orders {
  private final Events events;

  Orders(Events events) {
    this.events = events;
  }

  @Scheduled(fixedDelay = 60_000)
  public void close() {
    events.publish("closed");
  }
}
