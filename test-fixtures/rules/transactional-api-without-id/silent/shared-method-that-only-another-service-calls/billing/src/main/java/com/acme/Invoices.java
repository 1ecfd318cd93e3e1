package com.acme;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Service;

@Service
public class Invoices {
  private final Events events;

  Invoices(Events events) {
    this.events = events;
  }

  @Scheduled(fixedDelay = 60_000)
  public void close() {
    events.announce("closed");
  }
}
