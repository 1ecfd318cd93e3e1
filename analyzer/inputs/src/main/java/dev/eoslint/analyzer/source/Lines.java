package dev.eoslint.analyzer.source;

/** Finds the lines of a text around an offset. CR and LF each end a line. */
public final class Lines {
  private Lines() {}

  public static boolean isEnd(char character) {
    return character == '\n' || character == '\r';
  }

  /** Returns the offset of the first character of the line that holds {@code offset}. */
  public static int startOf(String text, int offset) {
    int start = offset;
    while (start > 0 && !isEnd(text.charAt(start - 1))) {
      start--;
    }
    return start;
  }

  /**
   * Returns the offset of the next line end from {@code offset}, or else the length of the text.
   */
  public static int endOf(String text, int offset) {
    int end = Math.min(offset, text.length());
    while (end < text.length() && !isEnd(text.charAt(end))) {
      end++;
    }
    return end;
  }
}
