package dev.eoslint.analyzer.knowledge.names;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Splits names in camel case, snake case or with other separators into words. */
public final class Words {

  private static final Pattern SEPARATOR = Pattern.compile("(?<=[a-z0-9])(?=[A-Z])|[^A-Za-z0-9]");

  private Words() {}

  /** Returns the words of {@code name} in lower case. */
  public static List<String> of(String name) {
    List<String> words = new ArrayList<>();
    int start = 0;
    for (int index = 0; index <= name.length(); index++) {
      boolean separates = index == name.length() || !isInWord(name.charAt(index));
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

  /** In {@code HTTPClient}, the last of several capitals begins the next word. */
  private static boolean beginsWord(String name, int index) {
    return isCapital(name.charAt(index))
        && (!isCapital(name.charAt(index - 1))
            || (index + 1 < name.length() && isSmall(name.charAt(index + 1))));
  }

  /** Returns {@code orderid} for {@code orderId} and {@code order-id}. */
  public static String joined(String name) {
    StringBuilder letters = new StringBuilder(name.length());
    for (int index = 0; index < name.length(); index++) {
      if (isInWord(name.charAt(index))) {
        letters.append(Character.toLowerCase(name.charAt(index)));
      }
    }
    return letters.toString();
  }

  private static boolean isInWord(char each) {
    return isSmall(each) || isCapital(each) || (each >= '0' && each <= '9');
  }

  private static boolean isSmall(char each) {
    return each >= 'a' && each <= 'z';
  }

  private static boolean isCapital(char each) {
    return each >= 'A' && each <= 'Z';
  }

  /** Returns {@code order_id} for {@code orderId} and {@code order-id}. */
  public static String inSnakeCase(String name) {
    return SEPARATOR.matcher(name).replaceAll("_").toLowerCase(Locale.ROOT);
  }
}
