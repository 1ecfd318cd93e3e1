package com.acme.ferry;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

@Component
class Timetable {
  @Autowired private KafkaTemplate<String, String> kafka;
  @Autowired private TransactionTemplate transactions;

  @Scheduled(fixedRate = 60_000)
  public void publish() {
    transactions.execute(status -> kafka.send("departures", "next"));
  }
}
