package shop;

import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

public class Dispatcher {
  private final Sink sink;

  Dispatcher(Sink sink) {
    this.sink = sink;
  }

  void start(List<String> orders) throws Exception {
    sink.open();
    ExecutorService pool = Executors.newFixedThreadPool(4);
    for (int i = 0; i < orders.size(); i++) {
      pool.execute(new Task(orders.get(i))); // expect: unchecked-send (info)
    }
  }

  private class Task implements Runnable {
    final String order;

    Task(String order) {
      this.order = order;
    }

    public void run() {
      while (!Thread.currentThread().isInterrupted()) {
        sink.put(order);
      }
    }
  }
}
