package orchard;

import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.sink.SinkConnector;

public class CrateConnector extends SinkConnector {
  @Override public Class<? extends Task> taskClass() { return CrateTask.class; }
}
