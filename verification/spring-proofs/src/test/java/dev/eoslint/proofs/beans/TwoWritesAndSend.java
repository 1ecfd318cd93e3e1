package dev.eoslint.proofs.beans;

import java.util.function.Consumer;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
public class TwoWritesAndSend implements Consumer<String> {
  private final JdbcTemplate jdbc;
  private final KafkaTemplate<String, String> kafka;

  TwoWritesAndSend(JdbcTemplate jdbc, KafkaTemplate<String, String> kafka) {
    this.jdbc = jdbc;
    this.kafka = kafka;
  }

  @Transactional
  @Override
  public void accept(String id) {
    jdbc.update("MERGE INTO done KEY (id) VALUES ('first')");
    jdbc.update("MERGE INTO done KEY (id) VALUES (?)", id);
    kafka.sendDefault(id);
  }
}
