package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.effect.call.CallObjects;
import dev.eoslint.analyzer.dialect.effect.call.Draft;
import dev.eoslint.analyzer.dialect.effect.sql.SqlClassifier;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Scalars;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.ir.Expression;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An operand of a call of jOOQ as SQL. Generated tables and columns are known by how the code
 * spells them, because their classes are rarely among the sources.
 *
 * @param sql its text; empty for a value that Java has computed and jOOQ binds
 * @param value what it has evaluated to
 */
record JooqTerm(Optional<String> sql, AbstractValue value) {
  static final String HOLE = String.valueOf(SqlClassifier.HOLE);
  static final String PACKAGE = "org.jooq.";

  /** Returns the arguments of a call. */
  static List<JooqTerm> argumentsOf(Invocation call) {
    List<Expression> written =
        call.arguments().isEmpty()
            ? List.of()
            : Syntax.argumentsAt(call.site(), call.frame()).toList();
    return IntStream.range(0, call.arguments().size())
        .mapToObj(index ->
            of(call.arguments().get(index), written.stream().skip(index).findFirst(), call))
        .toList();
  }

  static JooqTerm of(AbstractValue value, Optional<Expression> written, Invocation call) {
    CallObjects objects = new CallObjects(call);
    Optional<Draft> built = objects.draftOf(value);
    if (built.flatMap(Draft::sql).flatMap(AbstractValue::text).equals(Optional.of("?"))) {
      // val(x) only wraps a value.
      return new JooqTerm(
          Optional.empty(), built.flatMap(field -> field.parameter("1")).orElse(value));
    }
    Optional<String> sql =
        built
            .flatMap(Draft::sql)
            .map(text -> text.text().orElse(HOLE))
            .or(() -> written.flatMap(code -> column(code, call)))
            .or(() ->
                value.alternatives().stream()
                    .flatMap(each -> objects.typeOf(each).stream())
                    .filter(type -> type.startsWith(PACKAGE) || type.equals("java.lang.Object"))
                    .findFirst()
                    .map(builtElsewhere -> HOLE))
            .or(() ->
                written
                    .filter(code ->
                        value instanceof AbstractValue.Opaque
                            && value.typeIfOpaque().isEmpty()
                            && wrapsColumn(declared(code, call), call))
                    .map(unknownFunction -> HOLE));
    return new JooqTerm(sql, value);
  }

  /** Returns the tables or columns that the arguments of a call name, with a hole for any other. */
  static List<String> namesIn(Invocation call) {
    List<Expression> written = Syntax.argumentsAt(call.site(), call.frame()).toList();
    List<JooqTerm> terms = argumentsOf(call);
    return IntStream.range(0, terms.size())
        .mapToObj(index ->
            terms
                .get(index)
                .sql
                .filter(text -> !text.equals(HOLE))
                .or(() ->
                    written.stream()
                        .skip(index)
                        .findFirst()
                        .flatMap(code -> constant(declared(code, call))))
                .orElse(HOLE))
        .toList();
  }

  /**
   * A column is a constant of a constant, as in {@code ACCOUNT.CENTS}, unlike {@code Status.PAID}.
   */
  static Optional<String> column(Expression written, Invocation call) {
    Expression code = declared(written, call);
    if (code instanceof Expression.Call lookup
        && lookup.name().equals("field")
        && !lookup.arguments().isEmpty()) {
      return lookup
          .scope()
          .filter(table -> isTable(table, call))
          .map(any ->
              lookup.arguments().get(0) instanceof Expression.Literal name ? name.text() : HOLE);
    }
    return code instanceof Expression.Select select && isTable(select.scope(), call)
        ? constant(select)
        : Optional.empty();
  }

  private static boolean isTable(Expression written, Invocation call) {
    return constant(declared(written, call)).isPresent()
        || written
            .simpleName()
            .flatMap(call.state()::variable)
            .flatMap(AbstractValue::typeIfOpaque)
            .filter(type -> type.name().contains(".tables.") || type.name().startsWith(PACKAGE))
            .isPresent();
  }

  /** A call that is given a column builds an expression, unless it reads the column from a row. */
  private static boolean wrapsColumn(Expression written, Invocation call) {
    return written instanceof Expression.Call function
        && !function.name().startsWith("get")
        && !function.name().startsWith("fetch")
        && Stream.concat(function.scope().stream(), function.arguments().stream())
            .anyMatch(part -> column(part, call).isPresent() || wrapsColumn(part, call));
  }

  private static Optional<String> constant(Expression written) {
    if (written instanceof Expression.Call alias && alias.name().equals("as")) {
      return alias.scope().flatMap(JooqTerm::constant);
    }
    return written
        .lastName()
        .filter(name -> name.equals(name.toUpperCase(Locale.ROOT)))
        .map(name -> name.toLowerCase(Locale.ROOT));
  }

  private static Expression declared(Expression written, Invocation call) {
    return written
        .variableName()
        .flatMap(any -> Syntax.typed(written, call.frame()).variable())
        .flatMap(variable -> variable.declaration().initialiser())
        .orElse(written);
  }

  /** Returns the values of the question marks in its SQL, in their order. */
  List<AbstractValue> bound(CallObjects objects) {
    if (sql.isEmpty()) {
      return orBound("?").equals("?") ? List.of(value) : List.of();
    }
    return objects.draftOf(value).map(field -> new JooqQuery(field).bound()).orElse(List.of());
  }

  /** Returns its SQL, a literal for a constant, or else {@code placeholder}. */
  String orBound(String placeholder) {
    return sql.or(() ->
            value instanceof AbstractValue.Null
                ? Optional.of("NULL")
                : value.text().map(JooqTerm::literal))
        .orElse(placeholder);
  }

  private static String literal(String text) {
    return text.equals("true") || text.equals("false") || Scalars.isNumber(text)
        ? text
        : "'" + text.replace("'", "''") + "'";
  }
}
