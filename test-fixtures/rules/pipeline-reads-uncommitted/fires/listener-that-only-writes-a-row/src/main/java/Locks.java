import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
class Locks {
  private final JdbcTemplate jdbc;

  Locks(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @KafkaListener(topics = "boats", groupId = "locks") // expect: pipeline-reads-uncommitted
  void charge(String boat) {
    jdbc.update("UPDATE boats SET paid = true WHERE name = ?", boat);
  }
}
