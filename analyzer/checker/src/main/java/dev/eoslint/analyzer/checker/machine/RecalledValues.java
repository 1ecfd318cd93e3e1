package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.library.LibraryCall;
import dev.eoslint.analyzer.checker.library.LibraryModels;
import dev.eoslint.analyzer.checker.library.Values;
import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.checker.program.Placeholders;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.checker.program.WriteDetails;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Val;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Follows a value from the parameter of an SQL statement into its column, and back out of a query
 * by the same key. So a retry that reads a stored outcome takes the branches of its first run.
 */
final class RecalledValues {
  /** The queries of JPA, JdbcTemplate and JdbcClient whose result holds the values of a column. */
  private static final Set<String> RETURN_ROWS =
      Set.of("getResultList", "getResultStream", "queryForList", "query");

  private final Machine machine;

  /** The parameters of each query of JPA or JdbcClient, which a chain of calls has bound. */
  private final Map<Val, Map<String, Val>> bound = new HashMap<>();

  /** The only value in each result. */
  private final Map<Val, Val> results = new HashMap<>();

  /** The values that a statement has given to columns, in the rows with these keys. */
  record Given(Map<String, Val> values, Map<String, Val> keys) {
    static final Given NOTHING = new Given(Map.of(), Map.of());

    /** Returns whether a query by these keys only finds rows that the statement has written. */
    private boolean covers(Map<String, Val> asked) {
      return !asked.isEmpty()
          && asked.entrySet().containsAll(keys.entrySet())
          && asked.entrySet().stream()
              .allMatch(key ->
                  key.getValue().equals(values.getOrDefault(key.getKey(), keys.get(key.getKey()))));
    }
  }

  RecalledValues(Machine machine) {
    this.machine = machine;
  }

  /** Notes the parameters that a call binds, for the query that it returns. */
  void noteBinding(LibraryCall call, Val result) {
    Val query = call.receiver();
    if (!(query instanceof Data) || !(result instanceof Data)) {
      return;
    }
    Map<String, Val> parameters = new HashMap<>(bound.getOrDefault(query, Map.of()));
    switch (call.method()) {
      case "setParameter", "param" -> {
        if (call.arguments().size() == 1) {
          parameters.put(Integer.toString(parameters.size() + 1), call.argument(0));
        } else {
          parameters.put(placeOf(call.argument(0)), call.argument(1));
        }
      }
      case "params" ->
          call.arguments()
              .forEach(value -> parameters.put(Integer.toString(parameters.size() + 1), value));
      default -> {
        return;
      }
    }
    bound.put(result, parameters);
    if (!(call.op().receiver() instanceof Op.Call)) {
      // The query is changed in place, so what was known of its variable is out of date.
      bound.put(query, parameters);
    }
  }

  /** Returns what a write gives to columns; nothing unless all its keys are known. */
  Given givenBy(Placeholders placeholders, LibraryCall call) {
    if (placeholders.values().isEmpty()) {
      return Given.NOTHING;
    }
    Map<String, Val> keys = valuesOf(placeholders.keys(), placeholders, call);
    return keys.size() < placeholders.keys().size()
        ? Given.NOTHING
        : new Given(valuesOf(placeholders.values(), placeholders, call), keys);
  }

  /**
   * Returns the result of a query for one column that has found its row, if a write under the same
   * key has shown the value.
   */
  Optional<Val> recall(Step.Check check, LibraryCall call, Given given, Data answer) {
    Placeholders placeholders = check.selection().placeholders();
    Val value = given.values().get(WriteDetails.columnName(check.returned()));
    Map<String, Val> asked = valuesOf(placeholders.keys(), placeholders, call);
    if (value == null || asked.size() < placeholders.keys().size() || !given.covers(asked)) {
      return Optional.empty();
    }
    // As for the field of a loaded entity, only data that the code may have left out can be null.
    Val stored =
        value instanceof Data data && !data.is(Data.ANSWER | Data.PERHAPS)
            ? data.with(Data.FILLED)
            : value;
    return Optional.of(check.selection().demandsRow() ? stored : rowsWith(stored, answer));
  }

  /**
   * Returns the result of a call that reads a column with this constant. If the constant stood for
   * a list of rows, a test such as {@code isEmpty()} would no longer know that one was found.
   */
  Val resultWith(Val constant, LibraryCall call, Data answer) {
    return RETURN_ROWS.contains(call.method()) ? rowsWith(constant, answer) : constant;
  }

  private Data rowsWith(Val value, Data answer) {
    Data result = answer.with(Data.STALE);
    results.put(result, value);
    return result;
  }

  /** Answers a call that takes the value out of such a result. */
  Optional<Val> onResult(LibraryCall call) {
    Val value = call.receiver() instanceof Data result ? results.get(result) : null;
    if (value == null) {
      return Optional.empty();
    }
    Val rows = Values.list(List.of(value));
    return switch (call.method()) {
      case "single" -> Optional.of(value);
      case "list" -> Optional.of(rows);
      case "optional" -> Optional.of(Values.optional(value));
      case "get", "getFirst", "stream", "iterator" ->
          LibraryModels.call(new LibraryCall(call.op(), rows, call.arguments(), machine.host));
      default -> Optional.empty();
    };
  }

  /** Returns the values of those columns whose parameter is a constant or plain data. */
  private Map<String, Val> valuesOf(
      Map<String, String> columns, Placeholders placeholders, LibraryCall call) {
    Map<String, Val> parameters = parametersOf(call, placeholders.count());
    Map<String, Val> values = new HashMap<>();
    columns.forEach((column, place) -> {
      Val value = parameters.get(place);
      if (value instanceof Data || value instanceof Val.Literal || value instanceof Val.Num) {
        values.put(column, value);
      }
    });
    return values;
  }

  /** Returns the parameters of the statement that a call runs, which may be its last arguments. */
  private Map<String, Val> parametersOf(LibraryCall call, int count) {
    Map<String, Val> parameters = new HashMap<>();
    Optional<Jdbc.Statement> statement = machine.jdbc.statementOf(call);
    List<Val> arguments = call.arguments();
    if (statement.isPresent()) {
      statement.get().parameters.forEach((place, value) -> parameters.put(placeOf(place), value));
    } else if (call.receiver() instanceof Data query && bound.containsKey(query)) {
      parameters.putAll(bound.get(query));
    } else if (arguments.size() > count
        && call.argument(0) instanceof Val.Literal sql
        && String.valueOf(sql.value()).contains("?")) {
      for (int place = 1; place <= count; place++) {
        parameters.put(
            Integer.toString(place), arguments.get(arguments.size() - count + place - 1));
      }
    }
    return parameters;
  }

  private static String placeOf(Val place) {
    if (place instanceof Val.Num position) {
      return Long.toString(position.value());
    }
    return place instanceof Val.Literal name ? String.valueOf(name.value()) : "";
  }
}
