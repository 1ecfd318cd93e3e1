package com.acme.cellar;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

@Entity
public class Cask {
  @Id private Long id;
  private String lastEvent;
  private int liters;

  public void draw(int amount) {
    liters = liters - amount;
  }
}
