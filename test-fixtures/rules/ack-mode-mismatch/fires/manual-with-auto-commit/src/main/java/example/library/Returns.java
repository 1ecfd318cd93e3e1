package example.library;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.stereotype.Service;

@Service
public class Returns {
  private final JdbcTemplate jdbc;

  Returns(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  // expect: ack-mode-mismatch
  @KafkaListener(topics = "returns", properties = "enable.auto.commit=true")
  public void onReturn(String id, Acknowledgment ack) {
    jdbc.update("UPDATE loans SET returned = TRUE WHERE id = ?", id);
    ack.acknowledge();
  }
}
