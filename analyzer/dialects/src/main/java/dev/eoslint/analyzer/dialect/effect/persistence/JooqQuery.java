package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.effect.call.CallObjects;
import dev.eoslint.analyzer.dialect.effect.call.Draft;
import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.model.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The parts of a statement that calls of jOOQ have given so far. They are kept in the attributes of
 * the query's object, so they follow it through variables, branches and helpers.
 */
record JooqQuery(Draft draft) {
  private static final String INSERTED = "inserted ";
  private static final String ASSIGNED = "assigned ";
  private static final String BOUND = "bound ";

  /** Stands for the columns of a record that is not seen in full. */
  static final String OTHER_COLUMNS = "other_columns";

  /** A part that is one text. Where paths disagree on it, it is a hole. */
  enum Part {
    VERB,
    TABLE,
    COLUMNS,
    SOURCE,
    CONFLICT,
    WHERE,
    RETURNING
  }

  void start(String verb, String table) {
    Stream.of(Part.values()).forEach(part -> put(part, ""));
    put(Part.VERB, verb);
    put(Part.TABLE, table);
  }

  String get(Part part) {
    return Optional.ofNullable(draft.attributes().get(part.name()))
        .flatMap(AbstractValue::text)
        .orElse(JooqTerm.HOLE);
  }

  void put(Part part, String text) {
    draft.attributes().put(part.name(), CallObjects.constant(text));
  }

  /** Adds a condition with {@code AND} or {@code OR}. */
  void restrict(String operator, String condition) {
    String earlier = get(Part.WHERE);
    put(
        Part.WHERE,
        earlier.isEmpty()
            ? condition
            : (operator.equals("OR") ? "(%s %s %s)" : "%s %s %s")
                .formatted(earlier, operator, condition));
  }

  /** Returns whether the SQL of {@code draft} is made of such parts. */
  static boolean hasBuilt(Draft draft) {
    return draft.attributes().containsKey(Part.VERB.name());
  }

  /** Adds the values of further question marks in the condition. */
  void bind(List<AbstractValue> values) {
    int first = bound().size();
    for (int index = 0; index < values.size(); index++) {
      draft.attributes().put(BOUND + (first + index), values.get(index));
    }
  }

  /** Returns the values of the question marks in the condition, in their order. */
  List<AbstractValue> bound() {
    List<AbstractValue> values = new ArrayList<>();
    while (draft.attributes().containsKey(BOUND + values.size())) {
      values.add(draft.attributes().get(BOUND + values.size()));
    }
    return values;
  }

  /** Returns the value of the question mark at a position from 1, if that lies in the condition. */
  Optional<AbstractValue> valueAt(int position) {
    List<AbstractValue> values = bound();
    int index =
        position
            - 1
            - (questionMarks(draft.sql().flatMap(AbstractValue::text).orElse("")) - values.size());
    return questionMarks(get(Part.WHERE)) == values.size() && index >= 0 && index < values.size()
        ? Optional.of(values.get(index))
        : Optional.empty();
  }

  private static int questionMarks(String sql) {
    return (int) sql.chars().filter(each -> each == '?').count();
  }

  /** Gives a column its value: in the new row, or in the one that is there. */
  void set(String name, JooqTerm value) {
    boolean inserts = get(Part.VERB).equals("INSERT") && get(Part.CONFLICT).isEmpty();
    String column = name.equals(JooqTerm.HOLE) ? OTHER_COLUMNS : name;
    String parameter = (inserts ? "new_" : "set_") + column;
    String text = value.orBound(":" + parameter);
    // An expression that is not seen may refer to the old value, and so may that of an unknown
    // column.
    boolean unseen =
        !inserts
            && (text.contains(JooqTerm.HOLE)
                || (column.equals(OTHER_COLUMNS) && value.sql().isPresent()));
    draft
        .attributes()
        .put(
            (inserts ? INSERTED : ASSIGNED) + column,
            CallObjects.constant(unseen ? "unseen(" + column + ")" : text));
    draft.parameter(CallObjects.constant(parameter), value.value());
  }

  /** Makes the parts the SQL of the draft. */
  void finish(State state) {
    String table = get(Part.TABLE);
    String where = after(" WHERE ", get(Part.WHERE));
    String text =
        switch (get(Part.VERB)) {
          case "INSERT" ->
              "INSERT INTO %s %s%s%s"
                  .formatted(
                      table,
                      row(),
                      after(" ", get(Part.CONFLICT) + after(" ", assignments()))
                          + (assignments().isEmpty() ? "" : where),
                      after(" RETURNING ", get(Part.RETURNING)));
          case "UPDATE" -> "UPDATE %s SET %s%s".formatted(table, assignments(), where);
          case "DELETE" -> "DELETE FROM " + table + where;
          case "SELECT" ->
              "SELECT "
                  + (get(Part.COLUMNS).isEmpty() ? "*" : get(Part.COLUMNS))
                  + after(" FROM ", table)
                  + where;
          case "MERGE" ->
              assignments().isEmpty()
                  ? JooqTerm.HOLE
                  : "MERGE INTO %s USING source ON (%s) WHEN MATCHED THEN UPDATE SET %s"
                      .formatted(table, get(Part.WHERE), assignments());
          default -> JooqTerm.HOLE;
        };
    // A calculation is judged whether or not the retry meets its row.
    boolean open = mayMissItsRow(state) && !assignments().contains("(");
    draft.sql(CallObjects.constant(open ? JooqTerm.HOLE : text));
  }

  /** Where the key of an upsert is not seen, any value that is new in each attempt may be it. */
  private boolean mayMissItsRow(State state) {
    Predicate<AbstractValue> changes = value -> ValueOrigins.of(value, state).changesOnRetry();
    return get(Part.VERB).equals("MERGE")
        ? get(Part.WHERE).contains(JooqTerm.HOLE)
            || draft.attributes().values().stream().anyMatch(changes)
        : !get(Part.CONFLICT).isEmpty()
            && draft.parameter("new_" + OTHER_COLUMNS).filter(changes).isPresent();
  }

  private String row() {
    Map<String, String> values = columns(INSERTED);
    if (!get(Part.SOURCE).isEmpty()) {
      return get(Part.SOURCE);
    }
    return values.isEmpty() || values.containsKey(OTHER_COLUMNS)
        ? JooqTerm.HOLE
        : "(%s) VALUES (%s)"
            .formatted(String.join(", ", values.keySet()), String.join(", ", values.values()));
  }

  private String assignments() {
    return columns(ASSIGNED).entrySet().stream()
        .map(each -> each.getKey() + " = " + each.getValue())
        .collect(Collectors.joining(", "));
  }

  private Map<String, String> columns(String kind) {
    Map<String, String> columns = new TreeMap<>();
    draft
        .attributes()
        .forEach((name, text) -> {
          if (name.startsWith(kind)) {
            columns.put(name.substring(kind.length()), anyOf(text.asValue()));
          }
        });
    return columns;
  }

  /** If branches set a column differently, a calculation in any of them counts. */
  private static String anyOf(Value text) {
    return text instanceof Value.OneOf choice
        ? choice.alternatives().stream()
            .map(JooqQuery::anyOf)
            .collect(Collectors.joining(", ", "coalesce(", ")"))
        : text.text().orElse(JooqTerm.HOLE);
  }

  private static String after(String keyword, String clause) {
    return clause.isEmpty() ? "" : keyword + clause;
  }
}
