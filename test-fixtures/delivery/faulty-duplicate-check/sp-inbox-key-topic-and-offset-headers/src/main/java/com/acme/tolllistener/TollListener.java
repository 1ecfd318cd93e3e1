package com.acme.tolllistener;

import lombok.RequiredArgsConstructor;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.support.KafkaHeaders;
import org.springframework.messaging.handler.annotation.Header;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

@Component
@RequiredArgsConstructor
public class TollListener {
  private final JdbcTemplate jdbc;

  @KafkaListener(topics = "passages", concurrency = "3")
  @Transactional
  public void onPassage(Passage passage, @Header(KafkaHeaders.RECEIVED_TOPIC) String topic, @Header(KafkaHeaders.OFFSET) long offset) {
    int fresh = jdbc.update("INSERT INTO handled_events (event_id) VALUES (?) ON CONFLICT DO NOTHING", topic + "@" + offset);
    if (fresh == 1) {
      jdbc.update("UPDATE vehicles SET owed = owed + ? WHERE plate = ?", passage.cents(), passage.plate());
    }
  }
}
