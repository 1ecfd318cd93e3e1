package dev.eoslint.analyzer.dialect.effect.sql;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What the columns of a schema hold, as far as it bears on a second update. */
public final class ColumnTypes {

  /** The kinds of content. */
  enum Content {
    /** A set or a map, which has each element or key once. */
    KEYED,
    /** A list of Cassandra. */
    LIST,
    /** JSON that may be an object or an array. */
    JSON,
    JSON_ARRAY,
    /** A time, which is stored with fewer digits than a parameter may have. */
    ROUNDED_TIME,
    /** Anything else, such as a number or a text. */
    PLAIN,
    UNKNOWN
  }

  private final Map<List<String>, Content> contents = new HashMap<>();

  /** Notes a column by its definition, which starts with its name. */
  void define(String table, Tokens definition) {
    if (definition.size() > 1) {
      contents.put(List.of(table, definition.get(0).name()), contentOf(definition));
    }
  }

  /** Notes that a column is changed in a way that is not followed. */
  void forget(String table, String column) {
    contents.remove(List.of(table, column));
  }

  Content of(String table, String column) {
    return contents.getOrDefault(List.of(table, column), Content.UNKNOWN);
  }

  private static Content contentOf(Tokens definition) {
    return switch (definition.get(1).name()) {
      case "set", "map" -> definition.isSymbol(2, "<") ? Content.KEYED : Content.PLAIN;
      case "hstore" -> Content.KEYED;
      case "list" -> Content.LIST;
      case "json", "jsonb" -> {
        // The name of an SQL array ends with brackets, which make a word without letters.
        boolean several = definition.isWord(2, "");
        yield several || definition.contains(JsonLiterals.ARRAY)
            ? Content.JSON_ARRAY
            : Content.JSON;
      }
      case "date", "smalldatetime" -> Content.ROUNDED_TIME;
      case "datetime" -> hasMicroseconds(definition) ? Content.PLAIN : Content.ROUNDED_TIME;
      case "timestamp", "timestamptz", "datetime2" ->
          definition.isSymbol(2, "(") && !hasMicroseconds(definition)
              ? Content.ROUNDED_TIME
              : Content.PLAIN;
      default -> Content.PLAIN;
    };
  }

  private static boolean hasMicroseconds(Tokens definition) {
    return definition.isSymbol(2, "(")
        && definition.at(3).filter(digits -> digits.text().compareTo("6") >= 0).isPresent();
  }
}
