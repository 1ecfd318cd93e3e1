package shop;

import java.util.List;

public class Dispatcher {
  void start(List<Sink> sinks) {
    for (int i = 0; i < sinks.size(); i++) {
      new Thread(new Worker(sinks.get(i), "order")).start(); // expect: unchecked-send (info)
    }
  }
}
