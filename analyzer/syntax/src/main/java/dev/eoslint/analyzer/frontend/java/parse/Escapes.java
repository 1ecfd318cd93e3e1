package dev.eoslint.analyzer.frontend.java.parse;

import java.util.HexFormat;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Decodes the escape sequences of string and character literals (JLS 3.10.7 and 3.3). */
final class Escapes {

  private static final Pattern ESCAPE =
      Pattern.compile("\\\\(?:u++(\\p{XDigit}{4})|[0-3][0-7]{2}|[0-7]{1,2}|[ntrbfs\\\\'\"])");

  private Escapes() {}

  /** Returns {@code written} decoded; a broken escape stays as it is. */
  static String decode(String written) {
    return written.indexOf('\\') < 0
        ? written
        : ESCAPE.matcher(written).replaceAll(escape -> Matcher.quoteReplacement(decode(escape)));
  }

  private static String decode(MatchResult escape) {
    return escape.group(1) == null
        ? escape.group().translateEscapes()
        : Character.toString(HexFormat.fromHexDigits(escape.group(1)));
  }
}
