package orchard;

import java.sql.SQLException;
import java.util.Collection;
import java.util.Map;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;

public class CrateTask extends SinkTask {
  private Cellar cellar;
  private Map<String, String> options;

  @Override
  public void start(Map<String, String> settings) {
    cellar = new Cellar();
    options = settings;
  }

  @Override
  public void put(Collection<SinkRecord> crates) {
    for (SinkRecord crate : crates) {
      try {
        cellar.store(crate);
      } catch (SQLException failure) {
        if (!(options.containsKey("lenient") || options.containsKey("dry-run"))) {
          throw new ConnectException(failure);
        }
      }
    }
  }

  @Override public void stop() {}
  @Override public String version() { return "1"; }
}
