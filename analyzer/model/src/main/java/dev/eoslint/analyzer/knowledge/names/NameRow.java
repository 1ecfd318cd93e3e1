package dev.eoslint.analyzer.knowledge.names;

import dev.eoslint.analyzer.knowledge.DataTable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A row of a table of names. The head of {@code guesses.txt} describes the format. */
final class NameRow {
  private static final int MOST_ANSWERS = 2_000;
  private static final int LONGEST_NAME = 120;

  /**
   * A search asks about the same few names in each of its runs. The bounds keep an editor small.
   */
  private final Map<String, Boolean> answers = new ConcurrentHashMap<>();

  private final Map<String, List<String>> fields;
  private final Set<String> words;
  private final boolean partial;

  /** A run needs few rows, so each is compiled on first use. A race only compiles it twice. */
  private volatile @Nullable Pattern compiled;

  private NameRow(Map<String, List<String>> fields) {
    this.fields = fields;
    this.words = new HashSet<>(words());
    this.partial = fields.containsKey("contains");
  }

  /** Returns the rows of a table by the constants that their headings name. */
  static <E extends Enum<E>> Map<E, NameRow> read(String table, Class<E> constants) {
    List<String> lines = DataTable.lines(constants, table);
    Map<E, NameRow> rows = new EnumMap<>(constants);
    int start = 0;
    for (int end = 1; end <= lines.size(); end++) {
      if (end == lines.size() || lines.get(end).startsWith("[")) {
        String id = lines.get(start).substring(1, lines.get(start).length() - 1);
        E constant = Enum.valueOf(constants, id.toUpperCase(Locale.ROOT).replace('-', '_'));
        if (rows.put(constant, parse(lines.subList(start + 1, end))) != null) {
          throw new IllegalStateException(table + " has two rows for " + id + ".");
        }
        start = end;
      }
    }
    return Collections.unmodifiableMap(rows);
  }

  private static NameRow parse(List<String> lines) {
    Map<String, List<String>> fields = new HashMap<>();
    List<String> value = new ArrayList<>();
    for (String line : lines) {
      if (line.startsWith(" ")) {
        value.add(line.strip());
      } else {
        int colon = line.indexOf(':');
        value = new ArrayList<>(List.of(line.substring(colon + 1).strip()));
        fields.put(line.substring(0, colon), value);
      }
    }
    return new NameRow(fields);
  }

  /** Returns the text of a field, which is empty if the row lacks it. */
  String field(String key) {
    return String.join(" ", fields.getOrDefault(key, List.of()));
  }

  List<String> words() {
    return fields.containsKey("words") ? List.of(field("words").split(" ", -1)) : List.of();
  }

  boolean matches(String name) {
    if (!words.isEmpty()) {
      return words.contains(name);
    }
    Boolean known = answers.get(name);
    if (known != null) {
      return known;
    }
    Matcher matcher = pattern().matcher(name);
    boolean answer = partial ? matcher.find() : matcher.matches();
    if (answers.size() < MOST_ANSWERS && name.length() <= LONGEST_NAME) {
      answers.put(name, answer);
    }
    return answer;
  }

  /** Returns, for each match, the first group that takes part in it. */
  Stream<String> captures(String text) {
    Matcher matcher = pattern().matcher(text);
    Stream<? extends MatchResult> matches =
        partial ? matcher.results() : Stream.of(matcher).filter(Matcher::matches);
    return matches.flatMap(match ->
        IntStream.rangeClosed(1, match.groupCount())
            .mapToObj(match::group)
            .filter(Objects::nonNull)
            .limit(1));
  }

  private Pattern pattern() {
    Pattern pattern = compiled;
    if (pattern == null) {
      List<String> lines = Objects.requireNonNull(fields.get(partial ? "contains" : "pattern"));
      pattern = Pattern.compile(String.join("", lines));
      compiled = pattern;
    }
    return pattern;
  }
}
