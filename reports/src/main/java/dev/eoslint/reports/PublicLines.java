package dev.eoslint.reports;

import dev.eoslint.analyzer.source.FreeText;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The lines of a file as a diff may show them. No list of forms finds every password, so each word
 * is masked unless it is known to be public: code, a key, or the plain value of a Kafka setting.
 */
final class PublicLines {

  /** Only a line feed ends a line for {@code patch} and Git. */
  private static final Pattern LINE = Pattern.compile("[^\n]*\n|[^\n]+");

  /** A placeholder is part of its word. */
  private static final Pattern WORD =
      Pattern.compile(
          "(?:\\$\\{(?:[^{}\\s]|\\{[^{}\\s]*+})*+}|[^\\s\\uFEFF=:,\"'(){}\\[\\];<>])++");

  /** Punctuation, and the values that Kafka itself defines. */
  private static final Pattern FIXED_WORD =
      Pattern.compile(
          "all|-?[01]|(?:exactly|at_least)_once(?:_v2|_beta)?|-|---|[#\\\\]|//|/\\*++|\\*++/?");

  /** Group 1 is a key of a configuration file, or of a command line in one. */
  private static final Pattern KEY =
      Pattern.compile(
          "(?:^[\\s\\uFEFF]*+(?:- |export )?|[{,]\\s*+|[\\s\"'](?=-))[\"']?"
              + "([%A-Za-z_-][\\w.-]*+)[\"']? *+(?:=(?![=\\s]*+$)|:(?=[\\s\"]))");

  /** Group 1 is a literal that names a setting or a variable. */
  private static final Pattern KEY_IN_CODE =
      Pattern.compile(
          "(?:\"(?=(?:acks|retries|[a-z]++(?:\\.[a-z]++)++)\",)|\\b(?:getenv|getProperty|getOrDefault)\\(\")([\\w.-]++)\"");

  /** Group 1 of each is a value that its key and its shape show to be no secret. */
  private static final List<Pattern> HARMLESS =
      List.of(
          valueOf("bootstrap.?servers", "(?:[\\w.-]++:\\d{2,5},?)++"),
          valueOf("serializer(?:.class)?", "(?:[a-z]\\w*+\\.)++[A-Z]\\w++"),
          valueOf("[._-](?:ms|size|bytes|records|connection)", "\\d++"),
          valueOf("client.?id|compression.?type", "[\\w.-]++"));

  /** Group 1 is the code that puts a transactional id together. */
  private static final Pattern ID_IN_CODE =
      Pattern.compile(
          "(?:(?:put|setProperty)\\((?:\"transactional\\.id\"|[\\w.]*TRANSACTIONAL_ID_CONFIG),|setTransactionIdPrefix\\()([^;]++)");

  private static final Pattern PROSE = Pattern.compile("\\p{L}\\p{Ll}*+(?:-\\p{Ll}++)*+[.!?]?");
  private static final Pattern COMMENT_IN_DATA = Pattern.compile("(?:^|\\s)#");

  /** Group 1 is the name of a placeholder with a default. */
  private static final Pattern WITH_DEFAULT = Pattern.compile("\\$\\{([\\w.-]++):");

  private static final Pattern BARE_PLACEHOLDER = Pattern.compile("\\$\\{[\\w.-]++}");

  private final String text;
  private final boolean isCode;
  private final List<MatchResult> lines;
  private final List<String> contents;
  private final BitSet literals = new BitSet();
  private final BitSet comments = new BitSet();
  private final Map<String, Long> wordCounts;

  PublicLines(String text, boolean isCode) {
    this.text = text;
    this.isCode = isCode;
    this.lines = LINE.matcher(text).results().toList();
    this.contents = lines.stream().map(MatchResult::group).toList();
    this.wordCounts =
        WORD.matcher(text)
            .results()
            .collect(Collectors.groupingBy(word -> identity(text, word), Collectors.counting()));
    if (isCode) {
      for (FreeText free : FreeText.in(text)) {
        (free.isComment() ? comments : literals).set(free.start(), free.end());
      }
    } else {
      literals.set(0, text.length());
      for (MatchResult line : lines) {
        Matcher comment = COMMENT_IN_DATA.matcher(line.group());
        if (comment.find()) {
          comments.set(line.start() + comment.start(), line.end());
        }
      }
    }
  }

  private static Pattern valueOf(String key, String value) {
    return Pattern.compile(
        "(?i:(?:%s)(?:_config)?)[\"']? *+[=:,]\\s*+[\"']?(%s)(?![^\\s\"',)}])"
            .formatted(key, value));
  }

  /** Returns the lines with their ends. */
  List<String> lines() {
    return contents;
  }

  /** Returns whether all of a line is public, so that it can be context. */
  boolean isPublic(int index) {
    String line = lines.get(index).group();
    return !LiteralSecrets.namesCredential(line)
        && !line.contains("\"\"\"")
        && masked(index, (word, offset) -> false).equals(line);
  }

  /**
   * Returns a changed line with its end. A patch needs it whole, so unless it names a credential,
   * the words that the fix changes, the parts of an id and the prose of a comment are shown too.
   *
   * @param other the file on the other side of the change
   */
  String changed(int index, PublicLines other) {
    String line = lines.get(index).group();
    boolean namesCredential =
        LiteralSecrets.namesCredential(BARE_PLACEHOLDER.matcher(line).replaceAll(""));
    BitSet id = new BitSet();
    mark(ID_IN_CODE, line, id);
    return masked(
        index,
        (word, offset) -> {
          String identity = identity(line, word);
          boolean isChanged =
              !Objects.equals(wordCounts.get(identity), other.wordCounts.get(identity));
          return !namesCredential
              && (isChanged
                  || id.get(word.start())
                  || (comments.get(offset) && PROSE.matcher(word.group()).matches()));
        });
  }

  /** A literal to which a fix appends something counts as changed. */
  private static String identity(String source, MatchResult word) {
    return word.group() + (source.startsWith("\" +", word.end()) ? "\"" : "");
  }

  private interface Exemption {
    boolean covers(MatchResult word, int offsetInFile);
  }

  private String masked(int index, Exemption exemption) {
    MatchResult whole = lines.get(index);
    String line = whole.group();
    BitSet known = MainSettingWords.in(line);
    mark(isCode ? KEY_IN_CODE : KEY, line, known);
    HARMLESS.forEach(value -> mark(value, line, known));
    return printable(
        WORD.matcher(line)
            .replaceAll(word -> {
              int start = whole.start() + word.start();
              int end = whole.start() + word.end();
              boolean isFree =
                  !literals.get(start, end).isEmpty() || !comments.get(start, end).isEmpty();
              boolean isPublic =
                  !isFree
                      || FIXED_WORD.matcher(word.group()).matches()
                      || BARE_PLACEHOLDER.matcher(word.group()).matches()
                      || known.nextClearBit(word.start()) >= word.end()
                      || PublicSettings.isKey(word.group())
                      || PublicSettings.isValue(text, start, end)
                      || exemption.covers(word, start);
              return isPublic && !hasSecretDefault(word.group()) ? "$0" : "***";
            }));
  }

  private static void mark(Pattern pattern, String line, BitSet positions) {
    pattern.matcher(line).results().forEach(it -> positions.set(it.start(1), it.end(1)));
  }

  private static boolean hasSecretDefault(String word) {
    return WITH_DEFAULT
        .matcher(word)
        .results()
        .anyMatch(it -> LiteralSecrets.namesCredential(it.group(1)));
  }

  /** Replaces what a terminal or a CI server would obey. */
  private static String printable(String line) {
    int end =
        line.endsWith("\r\n") ? line.length() - 2 : line.length() - (line.endsWith("\n") ? 1 : 0);
    return Printable.sourceLine(line.substring(0, end)) + line.substring(end);
  }
}
