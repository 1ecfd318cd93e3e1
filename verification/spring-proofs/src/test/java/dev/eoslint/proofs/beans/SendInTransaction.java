package dev.eoslint.proofs.beans;

import java.util.function.Consumer;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
public class SendInTransaction implements Consumer<String> {
  private final JdbcTemplate jdbc;
  private final KafkaTemplate<String, String> kafka;

  SendInTransaction(JdbcTemplate jdbc, KafkaTemplate<String, String> kafka) {
    this.jdbc = jdbc;
    this.kafka = kafka;
  }

  @Transactional
  @Override
  public void accept(String id) {
    kafka.sendDefault(id).join();
    jdbc.update("MERGE INTO done KEY (id) VALUES (?)", id);
  }
}
