package example.library;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Service;

/**
 * If the retry flag cannot be written either, the listener swallows that and the record is lost.
 */
@Service
class Returns {
  @Autowired JdbcTemplate jdbc;

  @KafkaListener(topics = "returns", groupId = "library")
  void onReturn(String id) {
    try {
      close(id);
    } catch (Exception e) { // expect: failure-skipped-then-committed
      e.printStackTrace();
    }
  }

  private void close(String id) {
    try {
      jdbc.update("UPDATE loans SET returned = TRUE WHERE id = ?", id);
    } catch (RuntimeException e) {
      jdbc.update("UPDATE loans SET retry = TRUE WHERE id = ?", id);
      throw e;
    }
  }
}
