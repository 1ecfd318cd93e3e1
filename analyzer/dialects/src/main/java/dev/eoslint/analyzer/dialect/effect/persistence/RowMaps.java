package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.effect.call.CallObjects;
import dev.eoslint.analyzer.dialect.effect.call.Draft;
import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.dialect.effect.sql.SqlClassifier;
import dev.eoslint.analyzer.dialect.spi.TextParser;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.ir.Expression;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Spells out the insert of a method such as {@code insert(String table, Map<String, Object> row)},
 * which takes the columns and their values from a map.
 */
@TextParser
record RowMaps(Invocation call) {

  /** The groups are the start up to the table, and what follows the row. */
  private static final Pattern UNKNOWN_COLUMNS =
      Pattern.compile(
          "(?is)(\\s*+INSERT\\s[^(]++)\\([\\s,#]++\\)\\s*+VALUES\\s*+\\([^()]*+\\)(.*+)"
              .replace('#', SqlClassifier.HOLE));

  private static final String SIMPLE_INSERT =
      "org.springframework.jdbc.core.simple.SimpleJdbcInsert";
  private static final Pattern NO_COLUMNS =
      Pattern.compile("(INSERT INTO \\S++ )VALUES \\(\\?\\)(.*+)");
  private static final Pattern COLUMN = Pattern.compile("\\w++");
  private static final Set<String> LISTING = Set.of("values", "entrySet", "keySet", "forEach");

  /** Gives an insert of unknown columns those of the row, with their values. */
  void complete(Draft draft) {
    Matcher insert =
        (call.isOn(SIMPLE_INSERT) ? NO_COLUMNS : UNKNOWN_COLUMNS).matcher(textOf(draft));
    Map<String, AbstractValue> row = insert.matches() ? row() : Map.of();
    if (!row.isEmpty()) {
      row.forEach((column, value) -> draft.parameter(CallObjects.constant(column), value));
      draft.sql(
          CallObjects.constant(
              "%s(%s) VALUES (:%s)%s"
                  .formatted(
                      insert.group(1),
                      String.join(", ", row.keySet()),
                      String.join(", :", row.keySet()),
                      insert.group(2))));
    }
  }

  /**
   * Returns the entries of the one map that the call gets, or that its method lists. The order of a
   * map says nothing of the key, so a value that changes in a retry never comes first.
   */
  Map<String, AbstractValue> row() {
    Stream<AbstractValue> listed =
        Syntax.methodAround(call.site(), call.frame()).stream()
            .flatMap(method -> method.find(Expression.Call.class))
            .filter(use -> LISTING.contains(use.name()))
            .flatMap(use ->
                use
                    .scope()
                    .flatMap(Expression::simpleName)
                    .flatMap(call.state()::variable)
                    .stream());
    List<ConfigMap> maps =
        Stream.concat(call.arguments().stream(), listed)
            .distinct()
            .flatMap(value -> ConfigMap.of(value, call.state()).stream())
            .toList();
    Map<String, AbstractValue> row = new LinkedHashMap<>();
    // In a relational table, a column that is not seen may be another unique key.
    if (maps.size() == 1 && (maps.get(0).complete() || CqlBuilders.isOfDriver(call))) {
      maps.get(0).entries().entrySet().stream()
          .sorted(
              Comparator.comparing(entry ->
                  ValueOrigins.of(entry.getValue().value(), call.state()).changesOnRetry()))
          .forEach(entry -> row.put(entry.getKey(), entry.getValue().value()));
    }
    return row.keySet().stream().allMatch(COLUMN.asMatchPredicate()) ? row : Map.of();
  }

  /** A builder loses its text when its last comma is cut off. For Cassandra, the verb is enough. */
  private String textOf(Draft draft) {
    String text = draft.sql().map(sql -> SqlWrite.text(sql.asValue())).orElse("");
    boolean inserts =
        CqlBuilders.isOfDriver(call)
            && text.indexOf(SqlClassifier.HOLE) == 0
            && Syntax.methodAround(call.site(), call.frame()).stream()
                .flatMap(method -> method.find(Expression.Literal.class))
                .anyMatch(
                    literal -> literal.text().toUpperCase(Locale.ROOT).startsWith("INSERT INTO"));
    return inserts ? "INSERT INTO # (#) VALUES (?)".replace('#', SqlClassifier.HOLE) : text;
  }
}
