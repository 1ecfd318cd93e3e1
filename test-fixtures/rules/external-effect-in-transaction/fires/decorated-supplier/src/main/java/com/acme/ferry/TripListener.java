package com.acme.ferry;

import io.github.resilience4j.retry.Retry;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestTemplate;

@Component
class TripListener {
  @Autowired private KafkaTemplate<String, String> kafka;
  @Autowired private RestTemplate rest;
  @Autowired private Retry retry;

  @KafkaListener(topics = "trips")
  public void onTrip(String trip) {
    Retry.decorateSupplier(retry, () -> rest.postForObject("https://pay.example/charges", trip, String.class)).get(); // expect: external-effect-in-transaction
    kafka.send("tickets", trip);
  }
}
