package com.acme;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
class WeighingListener {
  private final JdbcTemplate jdbc;
  private final KafkaTemplate<String, String> kafka;

  WeighingListener(JdbcTemplate jdbc, KafkaTemplate<String, String> kafka) {
    this.jdbc = jdbc;
    this.kafka = kafka;
  }

  @KafkaListener(topics = "weighings")
  void onWeighing(String value) {
    jdbc.update("INSERT INTO truck (plate) VALUES (?)", value); // expect: external-effect-in-transaction
    jdbc.update("INSERT INTO trailer (plate) VALUES (?)", value); // expect: external-effect-in-transaction
    jdbc.update("INSERT INTO driver (licence) VALUES (?)", value); // expect: external-effect-in-transaction
    jdbc.update("INSERT INTO gate (label) VALUES (?)", value); // expect: external-effect-in-transaction
    kafka.send("weighed", value);
  }
}
