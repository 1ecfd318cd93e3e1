package orchard;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;

public class CrateTask extends SinkTask {
  private Cellar cellar;
  private final ExecutorService porter = Executors.newSingleThreadExecutor();
  private final List<Future<?>> writes = new ArrayList<>();

  @Override
  public void start(Map<String, String> settings) {
    cellar = new Cellar();
  }

  @Override
  public void put(Collection<SinkRecord> crates) {
    for (SinkRecord crate : crates) {
      writes.add(porter.submit(() -> {
        cellar.store(crate);
        return null;
      }));
    }
  }

  @Override
  public void flush(Map<TopicPartition, OffsetAndMetadata> offsets) {
    try {
      for (Future<?> write : writes) {
        write.get();
      }
    } catch (InterruptedException | ExecutionException failure) {
      throw new ConnectException(failure);
    } finally {
      writes.clear();
    }
  }

  @Override public void stop() {}
  @Override public String version() { return "1"; }
}
