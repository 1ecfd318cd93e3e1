package com.acme;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.CommandLineRunner;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
public class Seed implements CommandLineRunner {
  @Autowired KafkaTemplate<String, String> kafka;

  @Override
  public void run(String... args) {
    // expect: send-outside-transaction (error)
    kafka.send("orders", "a");
  }
}
