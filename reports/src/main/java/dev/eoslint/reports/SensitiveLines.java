package dev.eoslint.reports;

import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.source.SecretNames;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The lines of a file, and which of them a diff must not show as they are: those that name a
 * credential, their continuations, and those that a terminal or a CI server would obey.
 */
final class SensitiveLines {

  static final Pattern CREDENTIAL =
      Pattern.compile(
          "passw|passphrase|pwd|secret|token|credential|jaas|user[._-]?info|authorization"
              + "|(?:api|access|private|keystore|account)[._-]?key|-----BEGIN|://[^\\s/@]*+@",
          Pattern.CASE_INSENSITIVE);

  /** A comment, or the line that opens a block of code. */
  private static final Pattern WITHOUT_CONTINUATION =
      Pattern.compile("^\\s*+(?:#|//)|\\)\\s*+\\{\\s*+$");

  private static final Pattern WORD = Pattern.compile("[^\\s=:,\"'(){}\\[\\];]++");

  /** Group 1 names a value that stands elsewhere, and group 2 is its default. */
  private static final Pattern REFERENCE =
      Pattern.compile("(?:\\$[{(]|\\bgetenv\\(\"(?=[\\w.-]++\"\\)))([\\w.-]++)(?::([^}]++))?");

  /** Group 1 is a name that gets a value. */
  private static final Pattern ASSIGNED =
      Pattern.compile("(?<![\\w.-])([\\w.-]++)[\"']?\\s*+[=:,]");

  private static final Pattern LEADING_KEY =
      Pattern.compile("[\\s{-]*+[\"']?([\\w.-]++)[\"']? *+[=:]");

  private final List<String> lines;
  private final BitSet secret = new BitSet();

  /** Takes lines with their ends. */
  SensitiveLines(List<String> lines) {
    this.lines = lines;
    Set<String> sources = new HashSet<>();
    int known;
    do {
      known = sources.size();
      markSecrets(sources);
    } while (sources.size() > known);
  }

  /**
   * Marks the lines that give a secret its value.
   *
   * @param sources the last names of the properties that secrets refer to, which are secrets too
   */
  private void markSecrets(Set<String> sources) {
    for (int index = 0; index < lines.size(); index++) {
      String line = lines.get(index);
      if (!secret.get(index) && statesSecret(line, sources)) {
        secret.set(
            index, WITHOUT_CONTINUATION.matcher(line).find() ? index + 1 : endOfValue(index));
        REFERENCE
            .matcher(line)
            .results()
            .forEach(it -> sources.add(Words.afterLastDot(it.group(1))));
      }
    }
  }

  /** A line that only refers to a secret does not show it. */
  private static boolean statesSecret(String line, Set<String> sources) {
    String own =
        REFERENCE
            .matcher(line)
            .replaceAll(it -> it.group(2) == null || hasSecretDefault(it) ? "" : "$2");
    return CREDENTIAL.matcher(own).find()
        || ASSIGNED
            .matcher(own)
            .results()
            .map(it -> it.group(1))
            .anyMatch(
                name -> SecretNames.isSecret(name) || sources.contains(Words.afterLastDot(name)));
  }

  /** A value goes on in lines that are indented more, after a backslash, and in a text block. */
  private int endOfValue(int first) {
    boolean inTextBlock = false;
    int end = first;
    do {
      inTextBlock ^= lines.get(end).contains("\"\"\"");
      end++;
    } while (end < lines.size()
        && (inTextBlock
            || lines.get(end - 1).strip().endsWith("\\")
            || (!lines.get(end).isBlank() && indent(end) > indent(first))));
    return end;
  }

  private int indent(int index) {
    return lines.get(index).length() - lines.get(index).stripLeading().length();
  }

  List<String> lines() {
    return lines;
  }

  boolean isSensitive(int index) {
    return secret.get(index) || !shown(index).equals(lines.get(index));
  }

  /**
   * Returns a line with its end. Of a secret one, only punctuation, its key and public settings
   * stay. In any other, the default of a placeholder that names a secret is masked.
   */
  String shown(int index) {
    String line = printable(lines.get(index));
    if (secret.get(index)) {
      boolean opens = index == 0 || !secret.get(index - 1);
      BitSet main = MainSettingWords.in(line);
      return WORD.matcher(line)
          .replaceAll(
              word -> isPublic(line, word, main) || (opens && isKey(line, word)) ? "$0" : "***");
    }
    return REFERENCE.matcher(line).replaceAll(it -> hasSecretDefault(it) ? "\\${$1:***" : "$0");
  }

  private static boolean hasSecretDefault(MatchResult reference) {
    return reference.group(2) != null
        && (SecretNames.isSecret(reference.group(1))
            || CREDENTIAL.matcher(reference.group(1)).find());
  }

  private static boolean isKey(String line, MatchResult word) {
    Matcher key = LEADING_KEY.matcher(line);
    return key.lookingAt() && key.start(1) == word.start();
  }

  private static boolean isPublic(String line, MatchResult word, BitSet mainSettings) {
    return mainSettings.nextClearBit(word.start()) >= word.end()
        || PublicSettings.isKey(word.group())
        || PublicSettings.isValue(line, word.start(), word.end());
  }

  private static String printable(String line) {
    int end =
        line.endsWith("\r\n") ? line.length() - 2 : line.length() - (line.endsWith("\n") ? 1 : 0);
    return Printable.sourceLine(line.substring(0, end)) + line.substring(end);
  }
}
