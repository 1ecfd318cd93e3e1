package shop;

import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

public class Dispatcher {
  private final Sink sink;

  Dispatcher(Sink sink) {
    this.sink = sink;
  }

  void start(List<String> orders) throws Exception {
    sink.open();
    ExecutorService pool = Executors.newFixedThreadPool(4);
    ScheduledExecutorService s = Executors.newScheduledThreadPool(4);
    for (String order : orders) {
      s.scheduleAtFixedRate(() -> sink.put(order), 0, 1, TimeUnit.SECONDS); // expect: unchecked-send (info)
    }
  }
}
