package dev.eoslint.analyzer.config;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The one form of flat keys. */
public final class FlatKeys {
  /** Ends the key of an entry which says that nothing of earlier files counts under that key. */
  public static final String REPLACES = "!";

  private static final Pattern BRACKETED_NAME =
      Pattern.compile("\\.?\\[([0-9]*+[^0-9\\[\\]][^\\[\\]]*+)]");

  private FlatKeys() {}

  /**
   * Returns a key in which a name that stands in brackets, as Spring Boot has it, is an ordinary
   * part: {@code properties[isolation.level]} becomes {@code properties.isolation.level}. Positions
   * in lists stay.
   */
  public static String withoutBrackets(String key) {
    if (key.indexOf('[') < 0) {
      return key;
    }
    Matcher bracketed = BRACKETED_NAME.matcher(key);
    String plain = bracketed.replaceAll(match -> "." + Matcher.quoteReplacement(match.group(1)));
    return plain.startsWith(".") && !key.startsWith(".") ? plain.substring(1) : plain;
  }

  /** Returns whether {@code key} is a member or an item of {@code parent}, at any depth. */
  public static boolean isBelow(String key, String parent) {
    return key.startsWith(parent)
        && (key.startsWith(".", parent.length()) || key.startsWith("[", parent.length()));
  }

  /** Returns a key up to its first dot or list position. */
  public static String firstName(String key) {
    return key.substring(0, endOfName(key, 0));
  }

  /** Returns where the name that starts at {@code from} ends. */
  public static int endOfName(String key, int from) {
    int end = Math.min(from, key.length());
    while (end < key.length() && key.charAt(end) != '.' && key.charAt(end) != '[') {
      end++;
    }
    return end;
  }
}
