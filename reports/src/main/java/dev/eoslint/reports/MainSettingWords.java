package dev.eoslint.reports;

import java.util.BitSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the keys of the main settings, and the values from their closed sets, in text of any
 * syntax. A reviewer needs to see them, and they are no secrets.
 */
final class MainSettingWords {
  /** The hyphen of a shell's default, as in {@code ${NAME:-true}}, is no part of the word. */
  private static final Pattern WORD = Pattern.compile("(?!(?<=:)-)[\\p{L}\\d_.+-]++");

  private static final String AUTO_COMMIT = "auto[._-]?commit(?:[._-]?enabled?)?";
  private static final Pattern AUTO_COMMIT_KEY = keyEndingIn(AUTO_COMMIT);
  private static final Pattern KEY =
      keyEndingIn(
          AUTO_COMMIT + "|isolation[._-]?level|transaction(?:al)?[._-]?id(?:[._-]?prefix)?");
  private static final Pattern LEVEL = Pattern.compile("(?i)read[_-](?:un)?committed");
  private static final Pattern BOOLEAN = Pattern.compile("(?i)true|false");

  /** What stands between a key and its value, as in {@code name: KEY, value: "true"}. */
  private static final Pattern LINK = Pattern.compile("(?i)value|default");

  /** The second line of an entry in a list of variables. */
  private static final Pattern VALUE_LINE =
      Pattern.compile("\\s*+\"?(?:value|default)\"?\\s*+[:=]\\s*+[\"']?[\\w-]++[\"']?,?\\s*+");

  private MainSettingWords() {}

  /** Digits may stand only alone, as in {@code orders-in-0}, so that no token passes for a key. */
  private static Pattern keyEndingIn(String names) {
    return Pattern.compile(
        "(?i)(?:[a-z_.-]|(?<=[_.-])\\d(?=[_.-])){0,120}(?:" + names + ")(?:_config)?");
  }

  /**
   * Returns the positions of these words in {@code text}. A boolean counts only after the key of
   * auto-commit, and nothing counts after the name of a secret.
   */
  static BitSet in(String text) {
    BitSet found = new BitSet();
    String previous = "";
    Matcher word = WORD.matcher(text);
    while (word.find()) {
      String current = word.group();
      boolean belongs =
          KEY.matcher(current).matches()
              || LEVEL.matcher(current).matches()
              || (isBoolean(current) && isAutoCommit(previous));
      if (belongs && !namesSecret(previous)) {
        found.set(word.start(), word.end());
      }
      if (!LINK.matcher(current).matches()) {
        previous = current;
      }
    }
    return found;
  }

  /** Returns whether {@code next} holds only the value of the setting that {@code line} names. */
  static boolean hasValueIn(String line, String next) {
    return VALUE_LINE.matcher(next).matches()
        && !in(line).isEmpty()
        && in(line + "\n" + next).length() > line.length();
  }

  static boolean isAutoCommit(String word) {
    return AUTO_COMMIT_KEY.matcher(word).matches();
  }

  static boolean isBoolean(String word) {
    return BOOLEAN.matcher(word).matches();
  }

  private static boolean namesSecret(String word) {
    return !KEY.matcher(word).matches() && LiteralSecrets.namesCredential(word);
  }
}
