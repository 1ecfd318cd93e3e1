package example.library;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Service;

@Service
class Returns {
  @Autowired JdbcTemplate jdbc;

  @KafkaListener(topics = "returns", groupId = "library")
  void onReturn(long number) {
    jdbc.update(
        "UPDATE stock SET n = n + 1, seen = ? WHERE seen IS NULL OR seen < ?", number, number);
  }
}
