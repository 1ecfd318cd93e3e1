package com.example.ferry;

import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Service;

@Service
class Board {
  @KafkaListener(topics = "departures", groupId = "board")
  void show(String pier) {
    System.out.println(pier);
  }
}
