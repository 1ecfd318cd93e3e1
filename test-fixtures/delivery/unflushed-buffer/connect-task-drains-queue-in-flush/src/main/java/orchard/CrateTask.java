package orchard;

import java.util.Collection;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;

public class CrateTask extends SinkTask {
  private Cellar cellar;
  private final BlockingQueue<SinkRecord> ramp = new LinkedBlockingQueue<>();
  private Porter porter;

  @Override
  public void start(Map<String, String> settings) {
    cellar = new Cellar();
    porter = new Porter(ramp, cellar);
    Executors.newScheduledThreadPool(1).scheduleAtFixedRate(porter, 1, 1, java.util.concurrent.TimeUnit.SECONDS);
  }

  @Override
  public void put(Collection<SinkRecord> crates) {
    ramp.addAll(crates);
  }

  @Override
  public void flush(Map<TopicPartition, OffsetAndMetadata> offsets) {
    porter.run();
  }

  @Override public void stop() {}
  @Override public String version() { return "1"; }
}
