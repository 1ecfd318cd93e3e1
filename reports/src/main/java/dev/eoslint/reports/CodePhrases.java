package dev.eoslint.reports;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Splits a sentence at its spaces, except where they lie inside a piece of code. */
final class CodePhrases {

  /** A bracket that stays open for more words than this is taken for a stray one. */
  private static final int MOST_WORDS = 60;

  private static final Pattern OPERATOR = Pattern.compile("[-+<>=]|[=!<>+]=|->|&&|\\|\\|");
  private static final Pattern SQL_KEYWORD = Pattern.compile("[A-Z]{2,}+[.,;:]?");
  private static final Pattern CONSTRUCTOR = Pattern.compile("[A-Z][\\w.]*+[<(].*");
  private static final Pattern KEY = Pattern.compile("[a-z][\\w.\\[\\]<>*-]*+:");
  private static final Set<String> BEFORE_CONDITION = Set.of("if", "while", "catch");

  private final List<String> words;
  private final Predicate<String> isPlain;

  /** Takes the test for a word that is no code by itself. */
  CodePhrases(String text, Predicate<String> isPlain) {
    this.words = List.of(text.split(" ", -1));
    this.isPlain = isPlain;
  }

  /** Returns the words and pieces of code, which give the text when joined with spaces. */
  List<String> split() {
    List<String> pieces = new ArrayList<>();
    int first = 0;
    while (first < words.size()) {
      int last = endOfTerm(first, /* inCode= */ false);
      while (continues(first, last)) {
        last = endOfTerm(last + 1, /* inCode= */ true);
      }
      pieces.add(String.join(" ", words.subList(first, last + 1)));
      first = last + 1;
    }
    return pieces;
  }

  /** Returns whether the next word belongs to the same expression, statement or entry. */
  private boolean continues(int first, int last) {
    String left = word(last);
    String right = word(last + 1);
    if (left.isEmpty() || right.isEmpty()) {
      return false;
    }
    return (OPERATOR.matcher(right).matches() && !endsClause(last))
        || (OPERATOR.matcher(left).matches() && last > first)
        || (left.equals("new") && CONSTRUCTOR.matcher(right).matches())
        || (BEFORE_CONDITION.contains(left) && right.startsWith("("))
        || (left.endsWith(")") && right.equals("{"))
        || (left.equals("}") && !isPlain.test(right))
        || isEntry(last)
        || (startsSql(first) && !endsClause(last) && SQL_KEYWORD.matcher(right).matches());
  }

  /** Two words in capitals can be prose, as in "HTTP POST". */
  private boolean startsSql(int first) {
    return Stream.of(first, first + 1, first + 2)
            .allMatch(index -> SQL_KEYWORD.matcher(word(index)).matches())
        && !endsClause(first + 1);
  }

  /** A key of YAML has one value. In prose, a whole clause follows a colon. */
  private boolean isEntry(int key) {
    if (!KEY.matcher(word(key)).matches()) {
      return false;
    }
    String value = word(key + 1);
    return value.startsWith("[")
        || value.startsWith("{")
        || (!isPlain.test(word(key))
            && !value.endsWith(":")
            && (endsClause(key + 1) || isScalar(value)));
  }

  private static boolean isScalar(String word) {
    return word.matches("true|false|-?\\d++|[A-Za-z]++_\\w++");
  }

  private boolean endsClause(int index) {
    return word(index + 1).isEmpty() || word(index).matches(".*[.,;:]");
  }

  /** Returns the word that closes the brackets and quotes of the first; itself if none does. */
  private int endOfTerm(int first, boolean inCode) {
    if (word(first).startsWith("'")) {
      return endOfQuotation(first);
    }
    Deque<Character> closers = new ArrayDeque<>();
    for (int index = first; index < Math.min(words.size(), first + MOST_WORDS); index++) {
      // In prose, a parenthesis that follows no name opens an aside.
      boolean aside = index == first && !inCode && word(index).startsWith("(");
      track(word(index).substring(aside ? 1 : 0), closers);
      if (closers.isEmpty()) {
        return index;
      }
    }
    return first;
  }

  /** Single quotes hold one name or command. */
  private int endOfQuotation(int first) {
    for (int index = first; index < Math.min(words.size(), first + MOST_WORDS); index++) {
      if (word(index).indexOf('\'', index == first ? 1 : 0) >= 0) {
        return index;
      }
    }
    return first;
  }

  private static void track(String word, Deque<Character> closers) {
    if (OPERATOR.matcher(word).matches()) {
      return;
    }
    for (int index = 0; index < word.length(); index++) {
      char awaited = closers.isEmpty() ? ' ' : closers.element();
      int kind = "([{<\"".indexOf(word.charAt(index));
      if (word.charAt(index) == awaited) {
        closers.pop();
      } else if (kind >= 0 && awaited != '"') {
        closers.push(")]}>\"".charAt(kind));
      }
    }
  }

  private String word(int index) {
    return index < words.size() ? words.get(index) : "";
  }
}
