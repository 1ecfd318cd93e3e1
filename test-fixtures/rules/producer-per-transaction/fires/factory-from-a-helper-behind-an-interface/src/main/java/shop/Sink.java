package shop;

public interface Sink {
  void open();

  void put(String order);
}
