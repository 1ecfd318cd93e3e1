package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.SourceText;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the lines of a file that ask for Kafka transactions, by their words alone. */
final class IdMentions {
  /** Spares most files the slower patterns. */
  static final List<String> WORD_STEMS =
      List.of("ransaction", "TRANSACTION", "exactly_once", "EXACTLY_ONCE");

  /**
   * A mere {@code transactionId} is most often that of a payment. A blank id and the declaration of
   * a method ask for nothing.
   */
  private static final Pattern ASKS_FOR_TRANSACTIONS =
      Pattern.compile(
          "(?i:transactional[.-]id|transaction(?:al)?[._-]?id[._-]?prefix)\\b(?! *[=:] *\"\" *$)|TRANSACTIONAL_ID_CONFIG|\\b(?:(?<![\\w>] )(?:initTransactions|sendOffsetsToTransaction)|new KafkaTransactionManager)\\b|(?i:exactly_once_v2)");

  private static final Pattern OF_STREAMS =
      Pattern.compile("(?i)exactly_once_v2|kafka[.-]streams\\.");

  /** The calls that only test, remove, list or print a key, and so give it no value. */
  private static final Pattern ONLY_NAMING =
      Pattern.compile(
          "(\\.(remove|contains|containsKey|equals|equalsIgnoreCase|trace|debug|info|warn|error)|\\bSet\\.of|\\bnew \\w+Exception)$");

  /** How many characters before a key its call may open, and how long that call's name may be. */
  private static final int LONGEST_CALL = 4_000;

  private static final int LONGEST_NAME = 80;

  private IdMentions() {}

  /** Returns the lines that are about Kafka Streams, or else all others. */
  static Stream<Site> in(SourceText text, boolean ofStreams) {
    return IntStream.rangeClosed(1, text.lineCount())
        .filter(line -> asks(text, line) && OF_STREAMS.matcher(text.line(line)).find() == ofStreams)
        .mapToObj(line -> new Site(text.path(), line, 1, line, 1));
  }

  private static boolean asks(SourceText text, int line) {
    Matcher words = ASKS_FOR_TRANSACTIONS.matcher(text.line(line));
    return !text.line(line).startsWith("import ")
        && words
            .results()
            .map(word -> callAround(text.content(), text.offset(line, 1) + word.start()))
            .anyMatch(call -> !ONLY_NAMING.matcher(call).find());
  }

  /** Returns the text before the parenthesis that is open at {@code offset}; empty if none is. */
  private static String callAround(String code, int offset) {
    int depth = 0;
    for (int index = offset - 1; index >= Math.max(0, offset - LONGEST_CALL); index--) {
      char sign = code.charAt(index);
      if (sign == ';' || sign == '{') {
        break;
      } else if (sign == ')') {
        depth++;
      } else if (sign == '(' && --depth < 0) {
        return code.substring(Math.max(0, index - LONGEST_NAME), index);
      }
    }
    return "";
  }
}
