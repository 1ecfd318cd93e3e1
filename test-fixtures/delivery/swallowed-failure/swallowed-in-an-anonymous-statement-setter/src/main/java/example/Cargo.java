package example;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.BatchPreparedStatementSetter;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

@Component
class Cargo {
  private final JdbcTemplate jdbc;

  Cargo(JdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  @KafkaListener(topics = "cargo", batch = "true")
  void on(List<String> crates) {
    jdbc.batchUpdate(
        "UPDATE crates SET loaded = true WHERE id = ?",
        new BatchPreparedStatementSetter() {
          @Override
          public void setValues(PreparedStatement statement, int index) throws SQLException {
            statement.setString(1, crates.get(index));
            try {
              jdbc.update("UPDATE manifests SET open = false WHERE crate = ?", crates.get(index));
            } catch (DataAccessException e) {
              e.printStackTrace();
            }
          }

          @Override
          public int getBatchSize() {
            return crates.size();
          }
        });
  }
}
