package com.example.ferry;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

@Entity
class Notice {
  @Id private Long id;
  private String text;

  String getText() {
    return text;
  }
}
