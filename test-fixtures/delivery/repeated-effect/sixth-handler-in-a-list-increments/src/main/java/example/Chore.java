package example;

interface Chore {
  void carryOut(String bed);
}
