package dev.eoslint.benchmarks.report;

/**
 * Lines of a file.
 *
 * @param file the file, relative to the root of its tree
 * @param firstLine the first line, from 1
 * @param lastLine the last line
 */
public record Place(String file, int firstLine, int lastLine) {

  /** Returns the file and the first line. */
  public String where() {
    return file + ":" + firstLine;
  }

  /** Returns whether the two share a line. */
  public boolean overlaps(Place other) {
    return file.equals(other.file) && firstLine <= other.lastLine && other.firstLine <= lastLine;
  }

  boolean isInLibrary() {
    return file.contains("!/");
  }

  /** Returns how many lines away a line is: 0 inside, the largest number in another file. */
  public int distance(String otherFile, int line) {
    if (!file.equals(otherFile)) {
      return Integer.MAX_VALUE;
    }
    return Math.max(0, Math.max(firstLine - line, line - lastLine));
  }
}
