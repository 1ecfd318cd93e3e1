package dev.eoslint.analyzer.dialect.flink;

import dev.eoslint.analyzer.dialect.spi.TextParser;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A statement of Flink SQL, split into tokens. Each part that the code computes at run time stands
 * in it as one character of the private use area.
 */
@TextParser
final class SqlText {

  private static final char FIRST_HOLE = '\uE000';
  private static final String HOLE = "[\\uE000-\\uE0FF]";

  private static final Pattern TOKEN =
      Pattern.compile(
          "/\\*\\+|--.*+|/\\*(?s:.*?)(?:\\*/|\\z)|'(?:[^']++|'')*+'|`[^`]*+`|(?:[\\p{L}\\w$]|"
              + HOLE
              + ")++|\\S");

  /** A table has at most three. Each token can start a name, so longer ones must be cut short. */
  private static final int MAX_NAME_PARTS = 8;

  private final List<Value> holes = new ArrayList<>();
  private final List<Site> origins;
  private final List<String> tokens;

  SqlText(Value statement) {
    StringBuilder text = new StringBuilder();
    for (Value part :
        statement instanceof Value.Composite whole ? whole.parts() : List.of(statement)) {
      if (part instanceof Value.Known known) {
        text.append(known.literal().replaceAll(HOLE, "?"));
      } else {
        text.append((char) (FIRST_HOLE + holes.size()));
        holes.add(part);
      }
    }
    this.origins = statement.origins();
    this.tokens =
        TOKEN
            .matcher(text)
            .results()
            .map(MatchResult::group)
            .filter(
                token -> token.equals("/*+") || !(token.startsWith("--") || token.startsWith("/*")))
            .toList();
  }

  /** Returns the places of the literals that it is made of. */
  List<Site> origins() {
    return origins;
  }

  int size() {
    return tokens.size();
  }

  /** Returns whether the token at {@code index} is one of these keywords or symbols. */
  boolean is(int index, String... words) {
    return index >= 0
        && index < size()
        && Stream.of(words).anyMatch(tokens.get(index)::equalsIgnoreCase);
  }

  /** Returns the index of the first of these keywords outside parentheses, or else the size. */
  int find(String... words) {
    int depth = 0;
    for (int index = 0; index < size(); index++) {
      if (depth == 0 && is(index, words)) {
        return index;
      }
      depth += is(index, "(") ? 1 : is(index, ")") ? -1 : 0;
    }
    return size();
  }

  /** Returns the index of the last part of the qualified name that starts at {@code index}. */
  int endOfName(int index) {
    int end = index;
    while (is(end + 1, ".") && end - index < 2 * MAX_NAME_PARTS) {
      end += 2;
    }
    return end;
  }

  /** Returns the identifier at {@code index}, with a placeholder for each computed part. */
  String name(int index) {
    return index < size() ? valueOf(tokens.get(index).replace("`", "")).display() : "";
  }

  /** Returns the content of the string literal at {@code index}, if there is one. */
  Optional<Value> string(int index) {
    return Optional.of(index)
        .filter(any -> index < size())
        .map(tokens::get)
        .filter(token -> token.length() > 1 && token.startsWith("'"))
        .map(token -> valueOf(token.substring(1, token.length() - 1).replace("''", "'")));
  }

  /** Returns whether the code computes a part of the token at {@code index}. */
  boolean isComputed(int index) {
    return index < size() && tokens.get(index).chars().anyMatch(this::isHole);
  }

  private boolean isHole(int character) {
    return character >= FIRST_HOLE && character < FIRST_HOLE + holes.size();
  }

  private Value valueOf(String text) {
    List<Value> parts = new ArrayList<>();
    int start = 0;
    for (int index = 0; index < text.length(); index++) {
      if (isHole(text.charAt(index))) {
        if (start < index) {
          parts.add(Value.known(text.substring(start, index)));
        }
        parts.add(holes.get(text.charAt(index) - FIRST_HOLE));
        start = index + 1;
      }
    }
    if (start < text.length()) {
      parts.add(Value.known(text.substring(start)));
    }
    return Value.concatenation(parts);
  }
}
