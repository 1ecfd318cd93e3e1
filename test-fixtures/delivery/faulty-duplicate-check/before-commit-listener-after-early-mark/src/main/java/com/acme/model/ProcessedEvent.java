package com.acme.model;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

@Entity
@Table(name = "processed_events")
public class ProcessedEvent {
  @Id private String id;

  protected ProcessedEvent() {}

  public ProcessedEvent(String id) {
    this.id = id;
  }
}
