package example;

interface Log {
  void note(String bed);
}
