package com.example.gates;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;

@ApplicationScoped
public class FlightBoard {
  @Transactional
  public void assign(String number, String gate) {
    Flight flight = Flight.findById(number);
    if (flight == null) {
      flight = new Flight();
      flight.flightNumber = number;
    }
    flight.gate = gate;
    flight.persist();
  }
}
