package shop;

import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

public class Dispatcher {
  void start(List<Sink> sinks) {
    ExecutorService pool = Executors.newFixedThreadPool(4);
    for (Sink s : sinks) {
      pool.submit(() -> s.put("order")); // expect: unchecked-send (info)
    }
  }
}
