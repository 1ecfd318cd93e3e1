package dev.eoslint.proofs;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.source.ExactlyOnceSupport;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;

/** A source connector that writes one line to the topic {@code lines}. */
public final class LineSource extends SourceConnector {
  private Map<String, String> config = Map.of();

  @Override
  public String version() {
    return "1";
  }

  @Override
  public ConfigDef config() {
    return new ConfigDef();
  }

  @Override
  public void start(Map<String, String> properties) {
    config = properties;
  }

  @Override
  public Class<? extends Task> taskClass() {
    return LineTask.class;
  }

  @Override
  public List<Map<String, String>> taskConfigs(int maxTasks) {
    return List.of(config);
  }

  @Override
  public void stop() {}

  @Override
  public ExactlyOnceSupport exactlyOnceSupport(Map<String, String> properties) {
    return ExactlyOnceSupport.SUPPORTED;
  }

  /** The connector's only task. */
  public static final class LineTask extends SourceTask {
    @Override
    public String version() {
      return "1";
    }

    private static final Map<String, String> PARTITION = Map.of("input", "lines");
    private boolean done;

    @Override
    public void start(Map<String, String> properties) {
      done = context.offsetStorageReader().offset(PARTITION) != null;
    }

    @Override
    public List<SourceRecord> poll() throws InterruptedException {
      if (done) {
        Thread.sleep(100);
        return List.of();
      }
      done = true;
      return List.of(
          new SourceRecord(PARTITION, Map.of("line", 1), "lines", Schema.STRING_SCHEMA, "first"));
    }

    @Override
    public void stop() {}
  }
}
