package com.acme.model;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

@Entity
@Table(name = "bookings")
public class Booking {
  @Id @GeneratedValue(strategy = GenerationType.IDENTITY) private Long id;
  private String payment;
  private long amount;

  protected Booking() {}

  public Booking(String payment, long amount) {
    this.payment = payment;
    this.amount = amount;
  }
}
