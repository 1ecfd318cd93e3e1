package orchard;

import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;

public class CrateTask extends SinkTask {
  private Cellar cellar;

  @Override
  public void start(Map<String, String> settings) {
    cellar = new Cellar();
  }

  @Override
  public void put(Collection<SinkRecord> crates) {
    for (SinkRecord crate : crates) {
      try {
        System.out.println(depth(crate.value()));
        cellar.store(crate);
      } catch (SQLException failure) {
        throw new RetriableException(failure);
      }
    }
  }

  private int depth(Object value) {
    if (value instanceof List<?> parts) {
      return 1 + depth(parts.get(0));
    }
    return 0;
  }

  @Override public void stop() {}
  @Override public String version() { return "1"; }
}
