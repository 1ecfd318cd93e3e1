package example;

import com.harbor.customs.CustomsSession;
import java.io.IOException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
class Manifests {
  private final CustomsSession customs;
  private final JdbcTemplate jdbc;

  Manifests(CustomsSession customs, JdbcTemplate jdbc) {
    this.customs = customs;
    this.jdbc = jdbc;
  }

  @KafkaListener(topics = "manifests", groupId = "customs")
  void onManifest(String id) {
    try {
      customs.login();
      jdbc.update("UPDATE manifests SET cleared = TRUE WHERE id = ?", id);
    } catch (IOException e) {
      e.printStackTrace();
    }
  }
}
