package dev.eoslint.analyzer.knowledge.names;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the name of a derived query, such as {@code findByOwnerAndStatusNotOrderByDate}. */
public final class FinderName {
  private static final Pattern CONDITION =
      Pattern.compile("By(\\p{Lu}.*?)??(OrderBy\\p{Lu}.*|(For|With)\\p{Lu}((?!And\\p{Lu}).)*)?$");
  private static final Pattern AND = Pattern.compile("And(?=\\p{Lu})");
  private static final Pattern OR = Pattern.compile(".Or\\p{Lu}");

  private FinderName() {}

  /**
   * Returns the parts of its condition, such as {@code Owner} and {@code StatusNot}; none for
   * another name.
   */
  public static List<String> criteriaOf(String method) {
    Matcher name = CONDITION.matcher(Words.afterLastDot(method));
    return name.find() && name.group(1) != null ? List.of(AND.split(name.group(1), -1)) : List.of();
  }

  /** Returns whether a row needs to meet only some of its criteria. */
  public static boolean hasAlternatives(String method) {
    return criteriaOf(method).stream().anyMatch(OR.asPredicate());
  }
}
