package shop;

public class Worker implements Runnable {
  final Sink sink;
  final String order;

  Worker(Sink sink, String order) {
    this.sink = sink;
    this.order = order;
  }

  public void run() {
    while (true) {
      sink.put(order);
    }
  }
}
