package orchard;

import java.sql.SQLException;
import java.util.Collection;
import java.util.Map;
import org.apache.kafka.connect.sink.ErrantRecordReporter;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;

public class CrateTask extends SinkTask {
  private Cellar cellar;
  private ErrantRecordReporter reporter;

  @Override
  public void start(Map<String, String> settings) {
    cellar = new Cellar();
    reporter = context.errantRecordReporter();
  }

  @Override
  public void put(Collection<SinkRecord> crates) {
    for (SinkRecord crate : crates) {
      try {
        cellar.store(crate);
      } catch (SQLException failure) {
        reporter.report(crate, failure);
      }
    }
  }

  @Override public void stop() {}
  @Override public String version() { return "1"; }
}
