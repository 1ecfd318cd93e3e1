package shop;

import java.util.ArrayList;
import java.util.List;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Service;

@Service
public class Uploads {
  private final JdbcTemplate jdbc;
  private final List<Part> parts = new ArrayList<>();

  Uploads(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  record Part(String id, int total) {}

  @KafkaListener(topics = "parts")
  public void on(Part part) {
    parts.add(part);
    if (parts.size() == part.total()) {
      for (Part each : parts) {
        jdbc.update("INSERT INTO parts (id) VALUES (?) ON CONFLICT (id) DO NOTHING", each.id());
      }
      parts.clear();
    }
  }
}
