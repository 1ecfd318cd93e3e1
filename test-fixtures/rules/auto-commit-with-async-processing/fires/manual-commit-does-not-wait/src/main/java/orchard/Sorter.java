package orchard;

import java.util.*;
import java.time.Duration;
import java.util.concurrent.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;

public class Sorter {
  interface Press {
    void squeeze(String pick);
  }

  public void sort(Consumer<String, String> reader, Press press, ExecutorService pool) throws Exception {
    while (true) {
      ConsumerRecords<String, String> picks = reader.poll(Duration.ofSeconds(1));
      List<Future<?>> tasks = new ArrayList<>();
      for (ConsumerRecord<String, String> pick : picks) {
        tasks.add(pool.submit(() -> press.squeeze(pick.value()))); // expect: auto-commit-with-async-processing
      }
      if (!picks.isEmpty()) {
        reader.commitSync();
      }
    }
  }
}
