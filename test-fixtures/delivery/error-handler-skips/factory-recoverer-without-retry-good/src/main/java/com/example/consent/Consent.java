package com.example.consent;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

@Entity
public class Consent {
  @Id private String consentId;
  private String purposes;

  protected Consent() {}

  Consent(String consentId, String purposes) {
    this.consentId = consentId;
    this.purposes = purposes;
  }
}
