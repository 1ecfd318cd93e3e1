package com.acme.ferry;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestTemplate;

@Component
class Charger {
  @Autowired private RestTemplate rest;

  @EventListener
  public void on(TripEnded trip) {
    rest.postForObject("https://pay.example/charges", trip, String.class);
  }
}
