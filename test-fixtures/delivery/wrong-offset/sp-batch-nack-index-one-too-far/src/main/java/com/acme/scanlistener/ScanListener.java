package com.acme.scanlistener;

import java.time.Duration;
import java.util.List;
import lombok.RequiredArgsConstructor;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.stereotype.Component;

@Component
@RequiredArgsConstructor
public class ScanListener {
  private final JdbcTemplate jdbc;

  @KafkaListener(topics = "scans")
  public void onScans(List<Scan> scans, Acknowledgment ack) {
    for (int i = 0; i < scans.size(); i++) {
      Scan scan = scans.get(i);
      try {
        jdbc.update("INSERT INTO scans (id, depot) VALUES (?, ?) ON CONFLICT (id) DO NOTHING", scan.scanId(), scan.depot());
      } catch (DataAccessException e) {
        ack.nack(i + 1, Duration.ofSeconds(2));
        return;
      }
    }
    ack.acknowledge();
  }
}
