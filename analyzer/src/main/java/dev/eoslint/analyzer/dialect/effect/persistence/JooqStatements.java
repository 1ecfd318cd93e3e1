package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.effect.sql.SqlClassifier;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Expression.Call;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Translates a chain of jOOQ's calls into SQL, so that it is judged as the written statement is:
 * {@code update(T).set(N, N.plus(1))} becomes {@code UPDATE t SET n = n + ?}.
 *
 * <p>It reads the syntax, because the generated tables and columns are rarely among the sources.
 * Only plain inserts, and updates that calculate a column from itself, are translated. The value in
 * any other {@code set} may be an expression that was built elsewhere.
 */
record JooqStatements(Site site, Frame frame) {
  private static final Set<String> NAMING = Set.of("table", "field", "name");
  private static final Map<String, String> OPERATORS =
      Map.of(
          "plus",
          "+",
          "add",
          "+",
          "minus",
          "-",
          "sub",
          "-",
          "subtract",
          "-",
          "mul",
          "*",
          "times",
          "*");
  private static final Map<String, String> COMPARISONS =
      Map.of("eq", "=", "equal", "=", "ne", "<>", "lt", "<", "le", "<=", "gt", ">", "ge", ">=");

  /** Returns the statement that the call at {@code site} executes, if all of it is understood. */
  Optional<String> text() {
    return Syntax.receiverAt(site, frame).flatMap(this::textOf);
  }

  /**
   * Returns the statement that the call at {@code site} is given, as an inherited {@code
   * execute(query)} is.
   */
  Optional<String> textOfArgument() {
    return Syntax.argumentsAt(site, frame).findFirst().flatMap(this::textOf);
  }

  private Optional<String> textOf(Expression query) {
    List<Call> chain =
        chain(
            query
                .simpleName()
                .flatMap(name -> Syntax.initialiserOf(name, site, frame))
                .orElse(query));
    for (int index = 0; index < chain.size(); index++) {
      Call start = chain.get(index);
      List<Call> clauses = chain.subList(index + 1, chain.size());
      if (start.name().equals("insertInto")) {
        return first(start)
            .flatMap(table -> insert(table, start, clauses))
            .or(() -> insertOfUnknownRow(start, clauses));
      } else if (start.name().equals("update")) {
        return first(start).flatMap(table -> update(table, clauses));
      }
    }
    return Optional.empty();
  }

  private static List<Call> chain(Expression end) {
    List<Call> calls = new ArrayList<>();
    for (Expression each = end; each instanceof Call call; each = call.scope().orElse(null)) {
      calls.add(call);
    }
    Collections.reverse(calls);
    return calls;
  }

  private Optional<String> insert(String table, Call start, List<Call> clauses) {
    List<Expression> columns =
        new ArrayList<>(start.arguments().subList(1, start.arguments().size()));
    List<Expression> returned = new ArrayList<>();
    for (Call clause : clauses) {
      if (isAssignment(clause)) {
        columns.add(clause.arguments().get(0));
      } else if (clause.name().equals("columns")) {
        columns.addAll(clause.arguments());
      } else if (isReturning(clause)) {
        returned.addAll(clause.arguments());
      } else if (!clause.name().equals("values")) {
        return Optional.empty();
      }
    }
    String values = String.join(", ", Collections.nCopies(columns.size(), "?"));
    String returning = joined(returned, this::name, ", ").map(" RETURNING "::concat).orElse("");
    return joined(columns, this::name, ", ")
        .map(
            names ->
                "INSERT INTO %s (%s) VALUES (%s)%s".formatted(table, names, values, returning));
  }

  /**
   * {@code set(record)} hides the columns, but only a clause such as {@code onConflict} provides
   * for a repetition.
   */
  private Optional<String> insertOfUnknownRow(Call start, List<Call> clauses) {
    return clauses.stream().anyMatch(clause -> clause.name().startsWith("on"))
        ? Optional.empty()
        : Optional.of("INSERT INTO %s %s".formatted(first(start).orElse(""), SqlClassifier.HOLE));
  }

  private Optional<String> update(String table, List<Call> clauses) {
    List<Call> assignments = clauses.stream().filter(JooqStatements::isAssignment).toList();
    if (assignments.stream().allMatch(each -> operatorOnItself(each).isEmpty())) {
      return Optional.empty();
    }
    List<Call> filters =
        clauses.stream().filter(each -> !isAssignment(each) && !isReturning(each)).toList();
    Optional<String> where =
        filters.isEmpty()
            ? Optional.of("")
            : joined(filters, this::filter, " AND ").map(" WHERE "::concat);
    return joined(assignments, this::assignment, ", ")
        .flatMap(set -> where.map(("UPDATE " + table + " SET " + set)::concat));
  }

  private static boolean isAssignment(Call clause) {
    return clause.name().equals("set") && clause.arguments().size() == 2;
  }

  private static boolean isReturning(Call clause) {
    return clause.name().startsWith("returning");
  }

  private Optional<String> assignment(Call set) {
    return first(set)
        .map(
            column ->
                operatorOnItself(set)
                    .map(operator -> "%1$s = %1$s %2$s ?".formatted(column, operator))
                    .orElse(column + " = ?"));
  }

  /** Returns {@code +} for {@code set(N, N.plus(1))} and {@code set(N, coalesce(N, 0).plus(1))}. */
  private Optional<String> operatorOnItself(Call set) {
    Optional<String> column = first(set);
    if (column.isEmpty() || !(set.arguments().get(1) instanceof Call value)) {
      return Optional.empty();
    }
    return value
        .scope()
        .filter(
            operand ->
                name(operand).equals(column)
                    || (operand instanceof Call inner
                        && inner.name().equals("coalesce")
                        && first(inner).equals(column)))
        .map(any -> OPERATORS.get(value.name()));
  }

  private Optional<String> filter(Call clause) {
    return clause.name().equals("where") || clause.name().equals("and")
        ? joined(clause.arguments(), this::condition, " AND ")
        : Optional.empty();
  }

  private Optional<String> condition(Expression test) {
    if (!(test instanceof Call call) || call.scope().isEmpty() || call.arguments().size() != 1) {
      return Optional.empty();
    }
    Expression left = call.scope().get();
    return call.name().equals("and")
        ? joined(List.of(left, call.arguments().get(0)), this::condition, " AND ")
        : Optional.ofNullable(COMPARISONS.get(call.name()))
            .flatMap(operator -> name(left).map(column -> column + " " + operator + " ?"));
  }

  private Optional<String> first(Call call) {
    return call.arguments().stream().findFirst().flatMap(this::name);
  }

  /**
   * Returns the table or column in {@code field("total")}, a variable for it, or {@code T.TOTAL}.
   */
  private Optional<String> name(Expression written) {
    Optional<Expression> declared =
        written
            .variableName()
            .flatMap(
                variable ->
                    Syntax.initialiserOf(variable, site, frame)
                        .or(
                            () ->
                                frame
                                    .type()
                                    .fieldInScope(variable)
                                    .flatMap(field -> field.declaration().initialiser())));
    return spelled(declared.orElse(written));
  }

  private static Optional<String> spelled(Expression written) {
    if (written instanceof Call call) {
      return call.arguments().stream()
          .findFirst()
          .filter(any -> NAMING.contains(call.name()))
          .flatMap(
              first ->
                  first instanceof Expression.Literal literal
                      ? Optional.of(literal.text())
                      : spelled(first));
    }
    return written
        .lastName()
        .filter(constant -> constant.equals(constant.toUpperCase(Locale.ROOT)))
        .map(constant -> constant.toLowerCase(Locale.ROOT));
  }

  /** Returns the texts of {@code parts}, if there are any and each has one. */
  private static <T> Optional<String> joined(
      List<T> parts, Function<T, Optional<String>> text, String delimiter) {
    List<String> texts = parts.stream().flatMap(part -> text.apply(part).stream()).toList();
    return !parts.isEmpty() && texts.size() == parts.size()
        ? Optional.of(String.join(delimiter, texts))
        : Optional.empty();
  }
}
