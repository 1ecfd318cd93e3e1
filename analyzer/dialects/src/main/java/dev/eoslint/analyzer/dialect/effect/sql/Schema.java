package dev.eoslint.analyzer.dialect.effect.sql;

import dev.eoslint.analyzer.dialect.spi.TextParser;
import dev.eoslint.analyzer.knowledge.names.Words;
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
@TextParser
public final class Schema {
  /** Where MySQL and PostgreSQL allow a lone quote: escaped, after {@code #}, and in {@code $$}. */
  private static final Pattern LONE_QUOTES =
      Pattern.compile("\\\\[\\\\']|(?m:^[ \\t]*+#.*+)|(?s:\\$(\\w*+)\\$.*?\\$\\1\\$)");

  /** In Liquibase's formatted SQL, this line ends the statement before it. */
  private static final Pattern CHANGE_SET = Pattern.compile("(?im)^[ \\t]*+--[ \\t]*+changeset\\b");

  private static final Pattern SCHEMA_PLACEHOLDER = Pattern.compile("\\$\\{[^{}]*+}\\.");

  /** What may stand before {@code TABLE} for a table whose rows outlast the transaction. */
  private static final Set<String> TABLE_OPTIONS =
      Set.of("or", "replace", "unlogged", "cached", "memory", "column", "transient");

  private final Set<String> created = new HashSet<>();

  /** They lose their keys once they are created again, as a clean-up script may never run. */
  private final Set<String> dropped = new HashSet<>();

  private final Map<String, List<Key>> keys = new HashMap<>();
  private final ColumnTypes types = new ColumnTypes();

  /**
   * A unique key.
   *
   * @param partial whether it only covers rows with certain values
   */
  private record Key(String name, boolean primary, List<String> columns, boolean partial) {
    Key renaming(String column, String to) {
      List<String> renamed = columns.stream().map(it -> it.equals(column) ? to : it).toList();
      return new Key(name, primary, renamed, partial);
    }

    /** MySQL names a key after its first column. */
    boolean isCalled(String other) {
      return name.equals(other) || (!primary && columns.indexOf(other) == 0);
    }
  }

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

  /** Notes a change that cannot be followed, after which any table may have further keys. */
  public void skipChange() {
    created.clear();
  }

  private void apply(String script) {
    String plain =
        CHANGE_SET.matcher(SCHEMA_PLACEHOLDER.matcher(script).replaceAll("")).replaceAll(";--");
    for (Tokens written : Tokens.of(Tokenizer.tokens(JsonLiterals.asCalls(plain))).split(";")) {
      // A definition may stand under a condition.
      Tokens statement =
          written.from(written.findAny(List.of("CREATE", "ALTER", "DROP", "RENAME"), 0));
      if (statement.isWord(0, "CREATE") && statement.isWord(1, "UNIQUE")) {
        statement.find("ON", 0).ifPresent(on -> addIndex(statement, on));
      } else if (statement.isWord(0, "DROP") && statement.isWord(1, "INDEX")) {
        dropIndex(statement);
      } else if (statement.isWord(0, "DROP") && statement.isWord(1, "TABLE")) {
        statement
            .from(nameIndex(statement, 1))
            .split(",")
            .forEach(it -> dropped.add(wordAt(it, 0)));
      } else if (statement.isWord(0, "RENAME") && statement.isWord(1, "TABLE")) {
        statement.from(2).split(",").forEach(it -> rename(wordAt(it, 0), wordAt(it, 2)));
      } else if (statement.isWord(afterOptions(statement), "TABLE")) {
        readTable(statement, nameIndex(statement, afterOptions(statement)));
      }
    }
  }

  /** Returns where the kind of object is named, as after {@code CREATE UNLOGGED}. */
  private static int afterOptions(Tokens statement) {
    int index = 1;
    while (TABLE_OPTIONS.contains(wordAt(statement, index))) {
      index++;
    }
    return index;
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

  public ColumnTypes types() {
    return types;
  }

  /** Returns whether the table has any unique key. */
  public boolean hasKey(String table) {
    return !keys.getOrDefault(plain(table), List.of()).isEmpty();
  }

  /** Returns the name of a unique index of the table that only covers rows with certain values. */
  public Optional<String> partialKeyOf(String table) {
    return keys.getOrDefault(plain(table), List.of()).stream()
        .filter(Key::partial)
        .map(Key::name)
        .findFirst();
  }

  /** Returns the columns of each unique key but the primary one, if the table is known. */
  public Optional<List<List<String>>> secondaryKeys(String table) {
    return Optional.of(plain(table))
        .filter(created::contains)
        .map(name ->
            keys.getOrDefault(name, List.of()).stream()
                .filter(key -> !key.primary())
                .map(Key::columns)
                .toList());
  }

  private void readTable(Tokens statement, int name) {
    String table = wordAt(statement, name);
    if (statement.isWord(0, "CREATE") && dropped.remove(table)) {
      forget(table);
    }
    boolean creates = statement.isWord(0, "CREATE") && statement.isSymbol(name + 1, "(");
    if (creates && !statement.inside(name + 1).isWord(0, "LIKE")) {
      created.add(table);
    }
    Tokens body = creates ? statement.inside(name + 1) : statement.from(name + 1);
    for (Tokens part : body.split(",")) {
      if (creates || part.isWord(0, "ADD")) {
        types.define(table, creates ? part : part.from(nameIndex(part, 0)));
      } else {
        types.forget(table, wordAt(part, nameIndex(part, 0)));
      }
      int keyword = part.findAny(List.of("PRIMARY", "UNIQUE"), 0);
      if (part.isWord(0, "RENAME") && part.isWord(1, "TO")) {
        rename(table, wordAt(part, 2));
      } else if (part.isWord(0, "RENAME") && part.isWord(1, "COLUMN")) {
        keysOf(table).replaceAll(key -> key.renaming(wordAt(part, 2), wordAt(part, 4)));
      } else if (part.isWord(0, "RENAME")) {
        // The keys go by names that are no longer known.
        created.remove(table);
      } else if (part.isWord(0, "DROP")) {
        keysOf(table).removeIf(key -> drops(part, key));
      } else if (keyword < part.size()) {
        add(table, constraint(table, part, keyword));
      }
    }
  }

  private static boolean drops(Tokens clause, Key key) {
    String name = wordAt(clause, nameIndex(clause, 1));
    return switch (wordAt(clause, 1)) {
      case "primary" -> key.primary();
      case "constraint", "index", "key" -> key.isCalled(name);
      default -> key.columns().contains(wordAt(clause, nameIndex(clause, 0)));
    };
  }

  private void forget(String table) {
    created.remove(table);
    keys.remove(table);
  }

  private void rename(String table, String name) {
    forget(name);
    dropped.remove(name);
    keys.put(name, keysOf(table));
    if (created.contains(table)) {
      created.add(name);
    }
    forget(table);
  }

  private void add(String table, Key key) {
    if (table.contains("$")) {
      skipChange();
    } else if (key.columns().isEmpty() || key.columns().contains("")) {
      created.remove(table);
    } else {
      keysOf(table).add(key);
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
    return new Key(name, primary, columns, false);
  }

  /** A test for null, as of the time of a soft delete, leaves a key for all rows in use. */
  private void addIndex(Tokens index, int on) {
    Tokens condition = index.from(index.findAny(List.of("WHERE"), on) + 1);
    boolean partial =
        condition.size() > 0
            && !condition.split("AND").stream().allMatch(it -> it.contains("NULL"));
    add(
        wordAt(index, nameIndex(index, on)),
        new Key(wordAt(index, on - 1), false, keyOf(index, on), partial));
  }

  private void dropIndex(Tokens statement) {
    String name = wordAt(statement, nameIndex(statement, 1));
    Optional<String> table = statement.nameAfter("ON", 0);
    keys.forEach((owner, all) ->
        all.removeIf(key -> key.isCalled(name) && table.orElse(owner).equals(owner)));
  }

  private List<Key> keysOf(String table) {
    return keys.computeIfAbsent(table, first -> new ArrayList<>());
  }

  /**
   * Returns the list of columns after {@code keyword}, or else the column that {@code part}
   * defines.
   */
  private static List<String> keyOf(Tokens part, int keyword) {
    int subject =
        switch (wordAt(part, 0)) {
          case "add", "modify", "alter" -> nameIndex(part, 0);
          case "change" -> nameIndex(part, 0) + 1;
          default -> 0;
        };
    if (keyword > subject
        && !part.isWord(0, "CREATE")
        && !part.contains("ADD", "CONSTRAINT")
        && !part.isWord(0, "CONSTRAINT")) {
      return List.of(wordAt(part, subject));
    }
    return part.outermost(index -> index > keyword && part.isSymbol(index, "("))
        .limit(1)
        .mapToObj(part::inside)
        .flatMap(list -> list.split(",").stream())
        // Cassandra puts the columns of a partition key into parentheses of their own.
        .flatMap(item ->
            (part.isWord(keyword, "PRIMARY") && item.isSymbol(0, "(")
                    ? item.inside(0).split(",")
                    : List.of(item))
                .stream())
        .map(Schema::columnOf)
        .toList();
  }

  /** Reads {@code id DESC}, {@code id(20)} and {@code lower(id)}; empty for another expression. */
  private static String columnOf(Tokens part) {
    int name = part.isSymbol(1, "(") && part.at(2).filter(Token::isWord).isPresent() ? 2 : 0;
    return part.at(name)
        .filter(it -> it.isWord() && !part.isSymbol(3, "("))
        .map(Token::name)
        .orElse("");
  }

  private static int nameIndex(Tokens statement, int keyword) {
    return IntStream.iterate(keyword + 1, index -> index + 1)
        .filter(index ->
            !Set.of("if", "not", "exists", "only", "concurrently", "column")
                .contains(wordAt(statement, index)))
        .findFirst()
        .orElseThrow();
  }

  private static String wordAt(Tokens tokens, int index) {
    return tokens.at(index).map(token -> plain(token.text())).orElse("");
  }

  private static String plain(String name) {
    return Words.afterLastDot(name).toLowerCase(Locale.ROOT);
  }
}
