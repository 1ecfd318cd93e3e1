package example.library;

public interface Ledger {
  void close(String id);
}
