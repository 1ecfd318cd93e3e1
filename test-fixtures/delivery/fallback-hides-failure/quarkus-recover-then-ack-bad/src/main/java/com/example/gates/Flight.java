package com.example.gates;

import io.quarkus.hibernate.orm.panache.PanacheEntityBase;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;

@Entity
public class Flight extends PanacheEntityBase {
  @Id public String flightNumber;
  public String gate;
}
