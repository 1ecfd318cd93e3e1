package shop;

public class Main {
  public static void main(String[] args) {
    Sink s = Boolean.getBoolean("atomic") ? new AtomicSink() : new PlainSink();
    for (String order : args) {
      s.put(order);
    }
  }
}
