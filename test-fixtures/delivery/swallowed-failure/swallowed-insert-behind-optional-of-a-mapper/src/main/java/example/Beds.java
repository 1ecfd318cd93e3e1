package example;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
class Beds {
  private final JdbcTemplate jdbc;

  Beds(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @KafkaListener(topics = "beds")
  public void onBed(String bed) {
    try {
      Notes.of(bed).ifPresent(note -> jdbc.update("INSERT INTO notes (note) VALUES (?)", note));
    } catch (RuntimeException failure) {
      failure.printStackTrace();
    }
  }
}
