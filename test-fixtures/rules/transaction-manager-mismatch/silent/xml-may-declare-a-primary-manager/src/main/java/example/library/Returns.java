package example.library;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

@Component
class Returns {
  @Autowired JdbcTemplate jdbc;

  @Transactional
  @KafkaListener(topics = "returns")
  public void onReturn(String id) {
    jdbc.update("DELETE FROM loans WHERE id = ?", id);
  }
}
