package dev.eoslint.analyzer.knowledge.names;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Splits names in camel case, snake case or with other separators into words, and respells them.
 * Letters and digits are those of any script, unless a method says otherwise.
 */
public final class Words {

  private static final Pattern HUMP = Pattern.compile("(?<=[\\p{Ll}\\p{Lo}\\p{Nd}])(?=\\p{Lu})");
  private static final Pattern LATER_CAPITAL = Pattern.compile("(?<=.)(?=\\p{Lu})");
  private static final Pattern NOT_IN_WORD = Pattern.compile("[^\\p{L}\\p{Nd}]");
  private static final Pattern NO_ASCII_LETTER = Pattern.compile("[^A-Za-z]");

  private Words() {}

  /** Returns the words of {@code name} in lower case. */
  public static List<String> of(String name) {
    List<String> words = new ArrayList<>();
    int start = 0;
    for (int index = 0; index <= name.length(); index++) {
      boolean separates = index == name.length() || !Character.isLetterOrDigit(name.charAt(index));
      if (index > start && (separates || beginsWord(name, index))) {
        words.add(name.substring(start, index).toLowerCase(Locale.ROOT));
        start = index;
      }
      if (separates) {
        start = index + 1;
      }
    }
    return Collections.unmodifiableList(words);
  }

  /**
   * Returns whether a word ends before {@code index} without a separator. In {@code HTTPClient},
   * the last of several capitals begins the next word. A script without capitals has no other way
   * to set itself off from an English word than being different.
   */
  private static boolean beginsWord(String name, int index) {
    char before = name.charAt(index - 1);
    char here = name.charAt(index);
    if (!Character.isUpperCase(here)) {
      return isCaseless(before) != isCaseless(here);
    }
    return !Character.isUpperCase(before)
        || (index + 1 < name.length() && Character.isLowerCase(name.charAt(index + 1)));
  }

  private static boolean isCaseless(char each) {
    return Character.isLetter(each) && !Character.isLowerCase(each) && !Character.isUpperCase(each);
  }

  /**
   * Returns the words in lower case if only {@code A} to {@code Z} make words. A search for English
   * words then finds {@code password} in {@code password2}, whatever stands beside it.
   */
  public static List<String> ofAsciiLetters(String name) {
    return of(NO_ASCII_LETTER.matcher(name).replaceAll(" "));
  }

  /**
   * Returns the letters and digits in lower case: {@code orderid} for {@code orderId} and {@code
   * order-id}.
   */
  public static String joined(String name) {
    StringBuilder letters = new StringBuilder(name.length());
    for (int index = 0; index < name.length(); index++) {
      if (Character.isLetterOrDigit(name.charAt(index))) {
        letters.append(Character.toLowerCase(name.charAt(index)));
      }
    }
    return letters.toString();
  }

  /**
   * Returns a name in lower case without dashes and underscores, as Spring Boot's relaxed binding
   * compares it. Dots stay, since they divide a property into levels.
   */
  public static String relaxed(String name) {
    return name.replace("-", "").replace("_", "").toLowerCase(Locale.ROOT);
  }

  /**
   * Returns a text in lower case without dots, dashes and underscores. Unlike {@link #joined}, it
   * keeps spaces, quotes and other signs, which are no way to spell a key.
   */
  public static String withoutSeparators(String text) {
    return relaxed(text).replace(".", "");
  }

  /**
   * Returns {@code app.order-id} for {@code app.orderId} and a dash. Other signs stay and a run of
   * capitals is one word, as in the names that Spring Boot makes of properties.
   */
  public static String dividedBy(char separator, String name) {
    return String.join(String.valueOf(separator), HUMP.split(name, -1)).toLowerCase(Locale.ROOT);
  }

  /** Returns {@code order_id} for {@code orderId} and {@code order-id}. */
  public static String inSnakeCase(String name) {
    return dividedBy('_', NOT_IN_WORD.matcher(name).replaceAll("_"));
  }

  /**
   * Returns {@code order_i_d} for {@code orderID}, as {@code StringUtils.camelToUnderline} of
   * MyBatis-Plus names a column.
   */
  public static String inSnakeCaseAtEachCapital(String name) {
    return LATER_CAPITAL.matcher(name).replaceAll("_").toLowerCase(Locale.ROOT);
  }

  /** Returns {@code List} for {@code java.util.List}, and a name without a dot unchanged. */
  public static String afterLastDot(String name) {
    return name.substring(name.lastIndexOf('.') + 1);
  }

  /** Returns {@code text} with its first letter in upper case. */
  public static String capitalized(String text) {
    return text.isEmpty() ? text : Character.toUpperCase(text.charAt(0)) + text.substring(1);
  }

  /** Returns {@code text} with its first letter in lower case. */
  public static String decapitalized(String text) {
    return text.isEmpty() ? text : Character.toLowerCase(text.charAt(0)) + text.substring(1);
  }
}
