package dev.eoslint.analyzer.frontend.java.scan;

import java.util.HexFormat;
import java.util.function.IntUnaryOperator;

/** Translates Unicode escapes, which Java allows anywhere in a source file (JLS 3.3). */
final class UnicodeEscapes {

  private static final int DIGITS = 4;

  private UnicodeEscapes() {}

  /**
   * Source code without Unicode escapes.
   *
   * @param offsetInFile maps each offset in the text, and its length, to an offset in the file
   */
  record Translation(String text, IntUnaryOperator offsetInFile) {}

  /** Translates a part of a file; a malformed escape stays as it is. */
  static Translation translate(String file, Span part) {
    String raw = file.substring(part.start(), part.end());
    if (!raw.contains("\\u")) {
      return new Translation(raw, offset -> part.start() + offset);
    }
    StringBuilder text = new StringBuilder(raw.length());
    int[] offsets = new int[raw.length() + 1];
    boolean afterBackslash = false;
    int index = 0;
    while (index < raw.length()) {
      offsets[text.length()] = index;
      int end = afterBackslash ? index : endOfEscape(raw, index);
      if (end > index) {
        text.append((char) HexFormat.fromHexDigits(raw, end - DIGITS, end));
        index = end;
      } else {
        afterBackslash = !afterBackslash && raw.charAt(index) == '\\';
        text.append(raw.charAt(index++));
      }
    }
    offsets[text.length()] = index;
    return new Translation(text.toString(), offset -> part.start() + offsets[offset]);
  }

  /** Returns {@code start} if no escape starts there. */
  private static int endOfEscape(String raw, int start) {
    if (!raw.startsWith("\\u", start)) {
      return start;
    }
    int digits = start + 1;
    while (raw.startsWith("u", digits)) {
      digits++;
    }
    int end = digits + DIGITS;
    return end <= raw.length() && raw.substring(digits, end).chars().allMatch(HexFormat::isHexDigit)
        ? end
        : start;
  }
}
