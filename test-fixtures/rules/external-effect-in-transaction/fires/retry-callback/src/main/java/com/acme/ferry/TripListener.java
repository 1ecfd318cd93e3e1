package com.acme.ferry;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.retry.support.RetryTemplate;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestTemplate;

@Component
class TripListener {
  @Autowired private KafkaTemplate<String, String> kafka;
  @Autowired private RestTemplate rest;
  private final RetryTemplate retry = RetryTemplate.builder().maxAttempts(3).build();

  @KafkaListener(topics = "trips")
  public void onTrip(String trip) {
    retry.execute(context -> rest.postForObject("https://pay.example/charges", trip, String.class)); // expect: external-effect-in-transaction
    kafka.send("tickets", trip);
  }
}
