package example;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;

public class ApiaryTask extends SinkTask {
  private final Map<TopicPartition, OffsetAndMetadata> written = new HashMap<>();
  private String url;

  @Override
  public String version() {
    return "1";
  }

  @Override
  public void start(Map<String, String> settings) {
    url = settings.get("database.url");
  }

  @Override
  public void put(Collection<SinkRecord> records) {
    try (Connection connection = DriverManager.getConnection(url);
        PreparedStatement statement = connection.prepareStatement("update hive set seen = true where id = ?")) {
      for (SinkRecord record : records) {
        statement.setString(1, String.valueOf(record.key()));
        statement.executeUpdate();
        written.put(new TopicPartition(record.topic(), record.kafkaPartition()), new OffsetAndMetadata(record.kafkaOffset())); // expect: offset-not-incremented (error)
      }
    } catch (SQLException e) {
      throw new ConnectException(e);
    }
  }

  @Override
  public Map<TopicPartition, OffsetAndMetadata> preCommit(Map<TopicPartition, OffsetAndMetadata> current) {
    return new HashMap<>(written);
  }

  @Override
  public void stop() {}
}
