package orchard;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.apache.kafka.connect.sink.SinkRecord;
import org.postgresql.ds.PGSimpleDataSource;

class Cellar {
  private final DataSource database = new PGSimpleDataSource();

  void store(SinkRecord crate) throws SQLException {
    try (Connection connection = database.getConnection();
        PreparedStatement insert = connection.prepareStatement("INSERT INTO crates (id, fruit) VALUES (?, ?) ON CONFLICT (id) DO NOTHING")) {
      insert.setObject(1, crate.key());
      insert.setObject(2, crate.value());
      insert.executeUpdate();
    }
  }
}
