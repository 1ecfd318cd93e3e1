package com.acme.ferry;

import org.springframework.kafka.annotation.KafkaListener;

interface Trips<T> {
  @KafkaListener(topics = "trips") // expect: pipeline-reads-uncommitted
  void onTrip(T trip);
}
