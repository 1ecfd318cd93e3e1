package example;

public interface Handler {
  void handle(String id);
}
