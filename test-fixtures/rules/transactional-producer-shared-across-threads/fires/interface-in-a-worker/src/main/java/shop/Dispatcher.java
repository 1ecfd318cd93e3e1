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
    for (String order : orders) {
      Thread template = new Thread(new Worker(sink, order), "w-" + order); // expect: unchecked-send (info)
      template.start();
    }
  }
}
