package dev.eoslint.analyzer.source;

/** Recognizes decimal numbers without a sign. */
public final class Numerals {
  private Numerals() {}

  /** Returns whether {@code text} consists of one to {@code most} digits. */
  public static boolean hasDigits(String text, int most) {
    return !text.isEmpty()
        && text.length() <= most
        && text.chars().allMatch(digit -> digit >= '0' && digit <= '9');
  }

  /** Returns whether {@code text} is a number with too few digits to overflow an {@code int}. */
  public static boolean fitsInt(String text) {
    return hasDigits(text, 9);
  }

  /** Returns whether {@code text} is a number with too few digits to overflow a {@code long}. */
  public static boolean fitsLong(String text) {
    return hasDigits(text, 18);
  }

  /** Returns whether {@code text} is such a number, and greater than {@code limit}. */
  public static boolean exceeds(String text, int limit) {
    return fitsLong(text) && Long.parseLong(text) > limit;
  }
}
