package shop;

import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

public class Dispatcher {
  void start(List<String> orders, Supplier<Sink> sinks) {
    ExecutorService pool = Executors.newFixedThreadPool(4);
    for (String order : orders) {
      pool.submit(() -> sinks.get().put(order)); // expect: unchecked-send (info)
    }
  }
}
