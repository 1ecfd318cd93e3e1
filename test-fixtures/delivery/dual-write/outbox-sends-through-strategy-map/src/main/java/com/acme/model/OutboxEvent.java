package com.acme.model;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

@Entity
@Table(name = "outbox_events")
public class OutboxEvent {
  @Id private String id;
  private long amount;
  private boolean sent;

  public String getId() {
    return id;
  }

  public long getAmount() {
    return amount;
  }

  public void setSent(boolean sent) {
    this.sent = sent;
  }
}
