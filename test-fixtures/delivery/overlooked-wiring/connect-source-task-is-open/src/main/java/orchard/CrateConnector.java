package orchard;

import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.source.SourceConnector;

public class CrateConnector extends SourceConnector {
  @Override public Class<? extends Task> taskClass() { return ScaleTask.class; }
}
