package com.acme.crier;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

@Entity
public class Notice {
  @Id private Long id;
  private String text;
  private boolean cried;

  public String getText() {
    return text;
  }

  public void setCried(boolean cried) {
    this.cried = cried;
  }
}
