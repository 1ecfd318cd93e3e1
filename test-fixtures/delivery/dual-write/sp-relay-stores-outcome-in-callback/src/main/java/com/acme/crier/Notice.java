package com.acme.crier;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

@Entity
public class Notice {
  @Id private Long id;
  private String text;
  private String status;

  public String getText() {
    return text;
  }

  public void setStatus(String status) {
    this.status = status;
  }
}
