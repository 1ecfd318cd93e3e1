package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.effect.call.Draft;
import dev.eoslint.analyzer.dialect.effect.guard.Computed;
import dev.eoslint.analyzer.dialect.effect.guard.Store;
import dev.eoslint.analyzer.dialect.effect.idempotency.IdempotencyNames;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteDescription;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteJudge;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteOperation;
import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.dialect.effect.sql.SqlClassifier;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence.Shape;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Describes a statement for Cassandra, where an insert replaces the row with its primary key. */
record CqlWrite(SqlWrite sql, Invocation call) {
  private static final String HOLE = String.valueOf(SqlClassifier.HOLE);

  WriteDescription describe() {
    return ofBatch().orElseGet(this::ofOne);
  }

  /** A batch does harm if one statement does, unless a condition on another may stop them all. */
  private Optional<WriteDescription> ofBatch() {
    List<Draft> members =
        sql.draft().sql().stream()
            .flatMap(batch -> call.state().objects(batch, HeapObject.LibraryObject.class).stream())
            .map(Draft::of)
            .toList();
    boolean conditional =
        members.stream()
            .flatMap(member -> member.sql().stream())
            .anyMatch(
                text -> SqlWrite.text(text.asValue()).toUpperCase(Locale.ROOT).contains("IF "));
    return members.stream()
        .filter(any -> !conditional)
        .map(member -> new CqlWrite(TypedStatements.of(member, call), call).ofOne())
        .filter(
            write -> WriteJudge.judge(write).repetition() == Effect.Repetition.ADDS_ANOTHER_EFFECT)
        .findFirst();
  }

  private WriteDescription ofOne() {
    if (sql.statement().operation() == WriteOperation.ADD
        && sql.shape().calculates()
        && mayMergeByKey()) {
      return WriteDescription.unknown(Effect.Basis.SEEMS_REPEATABLE);
    }
    return byKey().rewriting(writtenBack());
  }

  /**
   * Returns whether a set or a map is bound to a {@code ?} for a table that no schema declares.
   * Adding that twice changes nothing, and a table with such a column has no counter.
   */
  private boolean mayMergeByKey() {
    Stream<AbstractValue> bound =
        sql.draft().parameterNames().flatMap(name -> sql.draft().parameter(name).stream());
    return markersIn(sql.draft().sql().flatMap(AbstractValue::text).orElse("")) > 0
        && call.engine().semantics(TableKeys.class).stream()
            .noneMatch(keys -> keys.declares(table()))
        && Stream.concat(call.arguments().stream(), bound).anyMatch(this::mayBeSetOrMap);
  }

  private boolean mayBeSetOrMap(AbstractValue value) {
    return value
            .typeIfOpaque()
            .map(JavaType::simpleName)
            .filter(name -> name.endsWith("Set") || name.endsWith("Map"))
            .isPresent()
        || !call.state().objects(value, ConfigMap.class).isEmpty()
        || call.state().objects(value, HeapObject.Sequence.class).stream()
            .map(HeapObject.Sequence::shape)
            .anyMatch(shape -> shape == Shape.IMMUTABLE_SET || shape == Shape.LOOSE);
  }

  /**
   * Names a column whose new value is calculated from its old one. A read of a column of that name
   * counts unless it is seen to be of another table, since shared code often hides the table.
   */
  private Optional<String> writtenBack() {
    Store table = Store.of(EffectKind.NOSQL.domain(), table().contains(HOLE) ? "" : table());
    String text = sql.draft().sql().map(it -> SqlWrite.text(it.asValue())).orElse("");
    if (text.toUpperCase(Locale.ROOT).contains(" IF ")) {
      // The condition may stop a retry.
      return Optional.empty();
    }
    return Computed.operandsOf(sql.draft().attributes().values(), call.state())
        .filter(read -> read.store().mayBe(table))
        .flatMap(read -> read.column().stream())
        .filter(column -> !IdempotencyNames.isBookkeeping(column))
        .filter(column ->
            sql.shape().assigns(column)
                || sql.statement().row().columns().stream().anyMatch(column::equalsIgnoreCase))
        .findFirst()
        .map(column -> "'" + column + "'");
  }

  private WriteDescription byKey() {
    List<String> columns = sql.statement().row().columns();
    if (!sql.shape().inserts() || columns.isEmpty()) {
      return newKeyOfUpdate().map(CqlWrite::under).orElseGet(() -> sql.describe(call));
    } else if (columns.contains("")) {
      return WriteDescription.unknown(Effect.Basis.SEEMS_REPEATABLE);
    } else if (holdKey(columns)) {
      return under(
          ValueOrigins.union(
              columns.stream()
                  .filter(column ->
                      !holdKey(columns.stream().filter(other -> !other.equals(column)).toList()))
                  .map(this::originsOf)));
    }
    // Without a schema, the key is taken to be the column that is named like one, or else the
    // first.
    ValueOrigins key =
        originsOf(
            Stream.concat(
                    columns.stream().filter(Guess.KEY_COLUMN::matches),
                    columns.stream().filter(this::isNamedAfterTable))
                .findFirst()
                .orElse(columns.get(0)));
    // A time or a random id in another column may be a clustering key.
    return !key.changesOnRetry()
            && sql.statement().insert().isPresent()
            && columns.stream().anyMatch(column -> originsOf(column).changesOnRetry())
        ? WriteDescription.unknown(Effect.Basis.SEEMS_REPEATABLE)
        : under(key);
  }

  /**
   * An update without {@code IF} creates its row, and all that follows {@code WHERE} is the key.
   */
  private Optional<ValueOrigins> newKeyOfUpdate() {
    String text =
        sql.draft().sql().flatMap(AbstractValue::text).orElse("").strip().toUpperCase(Locale.ROOT);
    int where = text.lastIndexOf("WHERE");
    if (!text.startsWith("UPDATE") || where < 0 || text.contains("IF ")) {
      return Optional.empty();
    }
    return LongStream.rangeClosed(markersIn(text.substring(0, where)) + 1, markersIn(text))
        .mapToObj(Long::toString)
        .flatMap(position -> sql.draft().parameter(position).stream())
        .filter(value -> value.asValue() instanceof Value.Random)
        .map(value -> ValueOrigins.of(value, call.state()))
        .filter(ValueOrigins::changesOnRetry)
        .findFirst();
  }

  private static long markersIn(String text) {
    return text.chars().filter(each -> each == '?').count();
  }

  private static WriteDescription under(ValueOrigins key) {
    return WriteDescription.of(WriteOperation.UPSERT).under(SqlWrite.rowKey(key));
  }

  /** Returns whether the schema shows the whole primary key to be among the columns. */
  private boolean holdKey(List<String> columns) {
    return !columns.isEmpty()
        && call.engine().semantics(TableKeys.class).stream()
            .anyMatch(keys -> keys.hasKey(table(), columns));
  }

  /** That is {@code visit_id} in {@code visit} or {@code visits}. */
  private boolean isNamedAfterTable(String column) {
    return column.equals(table() + "_id") || column.replace("_id", "s_id").equals(table() + "_id");
  }

  private String table() {
    String table = sql.statement().table().orElse("");
    return Words.afterLastDot(table);
  }

  /** The driver also binds a {@code ?} by the name of its column. */
  private ValueOrigins originsOf(String column) {
    return sql.draft()
        .parameter(column)
        .map(value -> ValueOrigins.of(value, call.state()))
        .orElseGet(() ->
            new InsertedKey(sql.statement(), sql.shape(), sql.draft(), call).originsOf(column));
  }
}
