package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.checker.program.WriteDetails;
import dev.eoslint.analyzer.dialect.effect.call.Draft;
import dev.eoslint.analyzer.dialect.effect.guard.KeyValues;
import dev.eoslint.analyzer.dialect.effect.guard.Store;
import dev.eoslint.analyzer.dialect.effect.guard.StoreLog;
import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.dialect.effect.sql.InsertedRow;
import dev.eoslint.analyzer.dialect.effect.sql.Statement;
import dev.eoslint.analyzer.dialect.effect.sql.StatementShape;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.facts.Handling;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Tells whether a retry of an insert gives the same values to a unique key. */
record InsertedKey(Statement statement, StatementShape shape, Draft draft, Invocation call) {
  /** Returns what gives the row a new key at each execution, so that a retry meets no conflict. */
  Optional<String> generator() {

    return spoiledBy(this::changes)
        .flatMap(this::generatorOf)
        .or(() ->
            statement
                .insert()
                .flatMap(Statement.Insert::keyParameter)
                .flatMap(draft::parameter)
                .flatMap(this::generatorOf)
                .filter(any -> !hasKeyWithout(column -> generatorOf(column).isPresent())));
  }

  /** Returns whether each key that could stop a retry has a value of unknown origin. */
  boolean isUntraced() {
    return generator().isEmpty()
        && spoiledBy(column ->
                generatorOf(column).isPresent()
                    || isOmitted(column)
                    || mayNotConflict(column)
                    || valueOf(column)
                        .filter(it -> ValueOrigins.of(it, call.state()).isUntraced())
                        .isPresent())
            .isPresent();
  }

  /** Says which row the statement inserts, and whether its table has a key for only some rows. */
  void noteRow(Store table) {
    if (!statement.row().columns().isEmpty()) {
      StoreLog.inserts(table, this::valueOfColumn, call);
      call.engine().semantics(TableKeys.class).forEach(keys -> keys.notePartialKey(table, call));
    }
  }

  /** Returns whether a column has a value that need not meet that of an earlier attempt. */
  private boolean mayNotConflict(String column) {
    return statement.row().queried().contains(column)
        || valueOf(column).filter(it -> KeyValues.mayNotConflict(it, call.state())).isPresent();
  }

  /**
   * Returns whether {@code ON CONFLICT} names a column that the insert leaves to its default. That
   * default may be a sequence or the time, so a retry need not conflict.
   */
  private boolean isOmitted(String column) {
    InsertedRow row = statement.row();
    return row.conflictTarget().contains(column)
        && !row.columns().isEmpty()
        && !row.columns().contains(column);
  }

  /**
   * Returns a column that matches {@code flaw}, provided that every unique key has such a column.
   * One key without any is enough to stop a duplicate row.
   */
  private Optional<String> spoiledBy(Predicate<String> flaw) {
    List<String> target = statement.row().conflictTarget();
    if (!target.isEmpty()) {
      return target.stream().filter(flaw).findFirst();
    }
    List<String> flawed = columns().stream().filter(flaw).toList();
    if (flawed.isEmpty() || flawed.size() == columns().size()) {
      return flawed.stream().findFirst();
    } else if (hasKeyWithout(flaw) || !hasKeyWithout(column -> false)) {
      return Optional.empty();
    }
    return flawed.stream().min(Comparator.comparing(column -> hasKeyWithout(column::equals)));
  }

  private boolean hasKeyWithout(Predicate<String> excluded) {
    List<String> rest = columns().stream().filter(excluded.negate()).toList();
    return !rest.isEmpty()
        && call.engine().semantics(TableKeys.class).stream()
            .anyMatch(keys -> keys.hasKey(statement.table().orElse(""), rest));
  }

  /** Returns the columns of an insert that any unique key can stop; none for other statements. */
  List<String> columns() {
    return statement.insert().map(Statement.Insert::columns).orElseGet(shape::columnsOfAnyConflict);
  }

  private Optional<String> generatorOf(String column) {
    return originsOf(column).generator();
  }

  private Optional<String> generatorOf(AbstractValue value) {
    return ValueOrigins.of(value, call.state()).generator();
  }

  ValueOrigins originsOf(String column) {
    return Optional.ofNullable(statement.row().generators().get(column))
        .map(ValueOrigins::generatedBy)
        .orElseGet(
            () -> ValueOrigins.of(valueOf(column).orElseGet(AbstractValue::opaque), call.state()));
  }

  /**
   * Returns the parameter of the column with this {@link WriteDetails#columnName}, or a null if the
   * insert leaves it out.
   */
  Optional<AbstractValue> valueOfColumn(String name) {
    List<String> columns = statement.row().columns();
    Optional<String> column =
        columns.stream().filter(each -> WriteDetails.columnName(each).equals(name)).findFirst();
    return column.isEmpty() && !columns.isEmpty()
        ? Optional.of(new AbstractValue.Null())
        : column.flatMap(this::valueOf);
  }

  private Optional<AbstractValue> valueOf(String column) {
    return Optional.ofNullable(statement.row().placeholders().get(column))
        .flatMap(draft::parameter);
  }

  /** Returns whether a retry inserts a second row, because it changes every known unique key. */
  boolean isNew() {
    return spoiledBy(this::changes).isPresent();
  }

  /**
   * Returns whether a retry gives the column another value. A record keeps its offset after a
   * crash, but gets a new one when it is copied to a retry topic. The model checker simulates both
   * cases, so an offset counts as changing here only if {@code ON CONFLICT} names the key's
   * columns.
   */
  private boolean changes(String column) {
    return generatorOf(column)
        .filter(it ->
            !it.equals(Handling.OFFSET_OF_COPY) || !statement.row().conflictTarget().isEmpty())
        .isPresent();
  }
}
