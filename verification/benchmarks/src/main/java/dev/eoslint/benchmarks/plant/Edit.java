package dev.eoslint.benchmarks.plant;

/** Replaces the characters from {@code start} up to {@code end} with a text of one line. */
record Edit(int start, int end, String text) {
  static Edit insert(int offset, String text) {
    return new Edit(offset, offset, text);
  }
}
