package dev.eoslint.oracle.generator;

import java.util.List;
import java.util.function.Function;

/** A statement with its arguments, printed for JDBC or for a {@code JdbcTemplate}. */
record Sql(Draft draft, String text, List<String> arguments) {

  /** Runs an update and ignores its count. */
  Code update(Scope scope) {
    return draft.spring()
        ? Code.of("$;", template(scope, "update", ""))
        : prepared(scope, statement -> Code.of("$.executeUpdate();", statement));
  }

  /** Runs an update and declares a variable that says whether it changed a row. */
  Code changed(Scope scope, String variable) {
    if (draft.spring()) {
      return Code.of("boolean $ = $ == 1;", variable, template(scope, "update", ""));
    }
    Code run =
        prepared(scope, statement -> Code.of("$ = $.executeUpdate() == 1;", variable, statement));
    return Code.of("boolean $;\n$", variable, run);
  }

  /** Runs a query for one number and declares a variable that holds it. */
  Code number(Scope scope, String variable) {
    if (draft.spring()) {
      return Code.of("long $ = $;", variable, template(scope, "queryForObject", ", Long.class"));
    }
    String read =
        "try (ResultSet rows = $.executeQuery()) {\nrows.next();\n$ = rows.getLong(1);\n}";
    return Code.of(
        "long $;\n$", variable, prepared(scope, statement -> Code.of(read, statement, variable)));
  }

  /** Adds an update to a batch, which runs at the end of the unit. */
  Code batched(Scope scope, Unit unit) {
    String statement = draft.fresh("batch");
    unit.open(resources(scope, statement));
    unit.finish(Code.of("$.executeBatch();", statement));
    return Code.of("$\n$.addBatch();", bindings(statement), statement).withChecked(true);
  }

  private Code template(Scope scope, String method, String resultType) {
    scope.owner().inject("JdbcTemplate", "jdbc");
    return Code.of("jdbc.$(\"$\"$, $)", method, text, resultType, String.join(", ", arguments));
  }

  private Code prepared(Scope scope, Function<String, Code> use) {
    String statement = draft.fresh("statement");
    return Code.of(
        "try ($) {\n$\n$\n}",
        resources(scope, statement),
        bindings(statement),
        use.apply(statement));
  }

  private Code resources(Scope scope, String statement) {
    String prepare = "PreparedStatement $ = $.prepareStatement(\"$\")";
    if (scope.is(Scope.Within.DATABASE_TRANSACTION)) {
      return Code.of(prepare, statement, "connection", text).withChecked(true);
    }
    scope.owner().inject("DataSource", "dataSource");
    String connection = draft.fresh("db");
    return Code.of(
            "Connection $ = dataSource.getConnection();\n$",
            connection,
            Code.of(prepare, statement, connection, text))
        .withChecked(true);
  }

  private Code bindings(String statement) {
    Code code = Code.NONE;
    for (int i = 0; i < arguments.size(); i++) {
      String argument = arguments.get(i);
      String setter = argument.endsWith(draft.input.amount) ? "setLong" : "setString";
      code = code.then(Code.of("$.$($, $);", statement, setter, i + 1, argument));
    }
    return code;
  }
}
