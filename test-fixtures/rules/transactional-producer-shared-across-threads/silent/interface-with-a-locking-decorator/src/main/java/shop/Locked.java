package shop;

public class Locked implements Sink {
  final Sink s;

  Locked(Sink s) {
    this.s = s;
  }

  public void open() {
    s.open();
  }

  public synchronized void put(String order) {
    s.put(order);
  }
}
