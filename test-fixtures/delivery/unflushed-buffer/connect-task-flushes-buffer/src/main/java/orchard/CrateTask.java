package orchard;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;

public class CrateTask extends SinkTask {
  private Cellar cellar;
  private final List<SinkRecord> waiting = new ArrayList<>();

  @Override
  public void start(Map<String, String> settings) {
    cellar = new Cellar();
  }

  @Override
  public void put(Collection<SinkRecord> crates) {
    waiting.addAll(crates);
    if (waiting.size() >= 100) {
      write();
    }
  }

  @Override
  public void flush(Map<TopicPartition, OffsetAndMetadata> offsets) {
    write();
  }

  private void write() {
    for (SinkRecord crate : waiting) {
      try {
        cellar.store(crate);
      } catch (SQLException failure) {
        throw new ConnectException(failure);
      }
    }
    waiting.clear();
  }

  @Override public void stop() {}
  @Override public String version() { return "1"; }
}
