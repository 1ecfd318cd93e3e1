package dev.eoslint.analyzer.dialect.effect.sql;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The unique keys that SQL scripts leave behind, if they run in the order of reading. */
public final class Schema {
  /** Where MySQL and PostgreSQL allow a lone quote: escaped, after {@code #}, and in {@code $$}. */
  private static final Pattern LONE_QUOTES =
      Pattern.compile("\\\\[\\\\']|(?m:^[ \\t]*+#.*+)|(?s:\\$(\\w*+)\\$.*?\\$\\1\\$)");

  private final Set<String> created = new HashSet<>();
  private final Map<String, List<Key>> keys = new HashMap<>();

  private record Key(String name, boolean primary, List<String> columns) {}

  /**
   * Applies the definitions of tables and keys in {@code script}.
   *
   * @return the offset of a quote, comment or parenthesis that is never closed, and hides the rest
   */
  public OptionalInt read(String script) {
    if (Tokenizer.firstUnclosed(script).isEmpty()) {
      apply(script);
      return OptionalInt.empty();
    }
    String standard =
        LONE_QUOTES.matcher(script).replaceAll(part -> " ".repeat(part.group().length()));
    apply(standard);
    return Tokenizer.firstUnclosed(standard);
  }

  private void apply(String script) {
    for (Tokens written : Tokens.of(Tokenizer.tokens(script)).split(";")) {
      // A definition may stand under a condition.
      Tokens statement = written.from(written.findAny(List.of("CREATE", "ALTER", "DROP"), 0));
      if (statement.isWord(0, "CREATE") && statement.isWord(1, "UNIQUE")) {
        statement.find("ON", 0).ifPresent(on -> addIndex(statement, on));
      } else if (statement.isWord(0, "DROP") && statement.isWord(1, "INDEX")) {
        dropIndex(statement);
      } else if (statement.isWord(1, "TABLE")) {
        readTable(statement, nameIndex(statement, 1));
      }
    }
  }

  /** Returns whether {@code columns} cover a unique key, or nothing if the table is not known. */
  public Optional<Boolean> hasKeyWithin(String table, List<String> columns) {
    String name = plain(table);
    List<String> given = columns.stream().map(Schema::plain).toList();
    return Optional.of(
            keys.getOrDefault(name, List.of()).stream()
                .map(Key::columns)
                .anyMatch(given::containsAll))
        .filter(covered -> covered || created.contains(name));
  }

  /** Returns whether the table has any unique key. */
  public boolean hasKey(String table) {
    return !keys.getOrDefault(plain(table), List.of()).isEmpty();
  }

  /** Returns the columns of each unique key but the primary one, if the table is known. */
  public Optional<List<List<String>>> secondaryKeys(String table) {
    return Optional.of(plain(table))
        .filter(created::contains)
        .map(
            name ->
                keys.getOrDefault(name, List.of()).stream()
                    .filter(key -> !key.primary())
                    .map(Key::columns)
                    .toList());
  }

  private void readTable(Tokens statement, int name) {
    String table = wordAt(statement, name);
    boolean creates = statement.isWord(0, "CREATE") && statement.isSymbol(name + 1, "(");
    if (creates && !statement.inside(name + 1).isWord(0, "LIKE")) {
      created.add(table);
    }
    Tokens body = creates ? statement.inside(name + 1) : statement.from(name + 1);
    for (Tokens part : body.split(",")) {
      int keyword = part.findAny(List.of("PRIMARY", "UNIQUE"), 0);
      if (part.isWord(0, "RENAME")) {
        // The keys go by names that are no longer known.
        created.remove(table);
      } else if (part.isWord(0, "DROP")) {
        String dropped = wordAt(part, nameIndex(part, 1));
        keysOf(table)
            .removeIf(
                key -> part.isWord(1, "PRIMARY") ? key.primary() : key.name().equals(dropped));
      } else if (keyword < part.size()) {
        keysOf(table).add(constraint(table, part, keyword));
      }
    }
  }

  /** A constraint without a name has the one that PostgreSQL gives it. */
  private static Key constraint(String table, Tokens part, int keyword) {
    boolean primary = part.isWord(keyword, "PRIMARY");
    List<String> columns = keyOf(part, keyword);
    String name = table + (primary ? "_pkey" : "_" + String.join("_", columns) + "_key");
    if (part.isWord(keyword - 2, "CONSTRAINT")) {
      name = wordAt(part, keyword - 1);
    } else if (!primary && part.isSymbol(keyword + 3, "(")) {
      name = wordAt(part, keyword + 2);
    }
    return new Key(name, primary, columns);
  }

  private void addIndex(Tokens index, int on) {
    keysOf(wordAt(index, nameIndex(index, on)))
        .add(new Key(wordAt(index, on - 1), false, keyOf(index, on)));
  }

  private void dropIndex(Tokens statement) {
    String name = wordAt(statement, nameIndex(statement, 1));
    Optional<String> table = statement.nameAfter("ON", 0);
    keys.forEach(
        (owner, all) ->
            all.removeIf(key -> key.name().equals(name) && table.orElse(owner).equals(owner)));
  }

  private List<Key> keysOf(String table) {
    return keys.computeIfAbsent(table, first -> new ArrayList<>());
  }

  /**
   * Returns the list of columns after {@code keyword}, or else the column that {@code part}
   * defines. A key on an expression has no columns, so every insert may violate it.
   */
  private static List<String> keyOf(Tokens part, int keyword) {
    boolean ofColumn =
        keyword > 0
            && !part.isWord(0, "CREATE")
            && !part.isWord(0, "CONSTRAINT")
            && part.findAny(List.of("ADD", "MODIFY", "ALTER", "CHANGE"), 0) > 0;
    if (ofColumn) {
      return List.of(wordAt(part, 0));
    }
    return part.outermost(index -> index > keyword && part.isSymbol(index, "("))
        .limit(1)
        .mapToObj(part::inside)
        .flatMap(list -> list.split(",").stream())
        .flatMap(column -> column.onlyName().stream())
        .map(column -> plain(column.name()))
        .toList();
  }

  private static int nameIndex(Tokens statement, int keyword) {
    return IntStream.iterate(keyword + 1, index -> index + 1)
        .filter(
            index ->
                !Set.of("if", "not", "exists", "only", "concurrently")
                    .contains(wordAt(statement, index)))
        .findFirst()
        .orElseThrow();
  }

  private static String wordAt(Tokens tokens, int index) {
    return tokens.at(index).map(token -> plain(token.text())).orElse("");
  }

  private static String plain(String name) {
    return name.substring(name.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
  }
}
