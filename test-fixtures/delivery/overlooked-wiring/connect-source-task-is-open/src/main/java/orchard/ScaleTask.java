package orchard;

import java.util.List;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;

public class ScaleTask extends SourceTask {
  @Override
  public List<SourceRecord> poll() {
    return List.of(new SourceRecord(null, null, "weights", Schema.STRING_SCHEMA, System.console().readLine()));
  }
}
