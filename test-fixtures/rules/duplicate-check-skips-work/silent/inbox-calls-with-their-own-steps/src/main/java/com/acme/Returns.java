package com.acme;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;

@Component
public class Returns {
  @Autowired KafkaInbox inbox;
  @Autowired JdbcTemplate jdbc;
  @Autowired KafkaTemplate<String, Object> kafka;

  @KafkaListener(topics = "returns", groupId = "depot")
  public void on(ConsumerRecord<String, String> record) {
    inbox.runOnce("Returns.on:" + record.topic() + "-" + record.partition() + "-" + record.offset(), () -> {
      jdbc.update("UPDATE shelves SET items = items + 1 WHERE id = ?", record.value());
    });
    inbox.runOnce("Returns.count:" + record.topic() + "-" + record.partition() + "-" + record.offset(), () -> {
      jdbc.update("UPDATE statistics SET returns = returns + 1 WHERE id = ?", record.value());
    });
    kafka.send("returned", record.value());
  }
}
