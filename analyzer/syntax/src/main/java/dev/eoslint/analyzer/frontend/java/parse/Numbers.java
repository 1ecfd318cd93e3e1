package dev.eoslint.analyzer.frontend.java.parse;

import java.math.BigInteger;
import java.util.Locale;
import java.util.Optional;

/** Reads integer literals (JLS 3.10.1). */
final class Numbers {

  private Numbers() {}

  /** Returns the value in decimal, or nothing for a literal that is not legal. */
  static Optional<String> decimal(String written) {
    String digits = written.replace("_", "").toLowerCase(Locale.ROOT);
    boolean isLong = digits.endsWith("l");
    if (isLong) {
      digits = digits.substring(0, digits.length() - 1);
    }
    try {
      if (digits.startsWith("0x")) {
        return Optional.of(signed(new BigInteger(digits.substring(2), 16), isLong));
      } else if (digits.startsWith("0b")) {
        return Optional.of(signed(new BigInteger(digits.substring(2), 2), isLong));
      } else if (digits.length() > 1 && digits.startsWith("0")) {
        return Optional.of(signed(new BigInteger(digits, 8), isLong));
      }
      return Optional.of(new BigInteger(digits).toString());
    } catch (NumberFormatException notANumber) {
      return Optional.empty();
    }
  }

  /** Only a decimal literal cannot set the sign bit. */
  private static String signed(BigInteger bits, boolean isLong) {
    return Long.toString(isLong ? bits.longValue() : bits.intValue());
  }
}
