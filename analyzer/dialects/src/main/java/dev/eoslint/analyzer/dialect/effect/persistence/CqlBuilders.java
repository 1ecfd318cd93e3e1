package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.effect.call.CallObjects;
import dev.eoslint.analyzer.dialect.effect.call.Draft;
import dev.eoslint.analyzer.dialect.effect.sql.SqlClassifier;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.ThirdPartySemantics;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.ir.JavaFile;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Spells the inserts of Cassandra's {@code QueryBuilder} as text, and the tables and columns of its
 * queries and updates. It also collects the statements of a batch. All else stays unknown.
 *
 * <p>Source: the manuals of versions 3 and 4 of the DataStax Java driver.
 */
public final class CqlBuilders implements ThirdPartySemantics {
  private static final String DRIVER = "com.datastax.";
  private static final String BUILDER = DRIVER + "oss.driver.api.querybuilder.";
  private static final String INSERT = BUILDER + "insert.RegularInsert";
  private static final String UPDATE = BUILDER + "update.Update";
  private static final String SELECT = BUILDER + "select.Select";
  private static final String MARKER = BUILDER + "BindMarker";
  private static final String BATCH = DRIVER + "oss.driver.api.core.cql.BatchStatement";

  /** In version 3, a call changes its receiver. In version 4, it returns a copy. */
  private static final String MUTABLE_INSERT = DRIVER + "driver.core.querybuilder.Insert";

  private static final String TABLE = "table";
  private static final String COLUMNS = "columns";
  private static final String VALUES = "values";
  private static final String CONDITION = "if not exists";
  private static final String HOLE = String.valueOf(SqlClassifier.HOLE);

  static boolean isOfDriver(Invocation call) {
    return call.typeName().startsWith(DRIVER);
  }

  @Override
  public boolean knowsType(String name) {
    return name.equals(BATCH)
        || name.equals(BATCH + "Builder")
        || name.equals(DRIVER + "driver.core.BatchStatement");
  }

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    if (call.receiver().isEmpty()) {
      return ownerOf(call).flatMap(owner -> start(owner, call));
    }
    return call.receiverAs(HeapObject.LibraryObject.class)
        .flatMap(object ->
            switch (object.type().name()) {
              case INSERT, MUTABLE_INSERT -> Optional.of(onInsert(Draft.of(object), call));
              case UPDATE -> onUpdate(Draft.of(object), call);
              case SELECT -> onSelect(Draft.of(object), call);
              case BATCH -> onBatch(Draft.of(object), call);
              default -> Optional.empty();
            });
  }

  /** The builder's methods are mostly imported on demand. */
  private static Optional<String> ownerOf(Invocation call) {
    return call.type().isPresent()
        ? Optional.of(call.typeName()).filter(any -> isOfDriver(call))
        : call.frame().type().file().imports().stream()
            .filter(each -> each.mayImportMember(call.method()))
            .map(JavaFile.Import::memberOwner)
            .filter(owner -> owner.startsWith(DRIVER) && owner.endsWith(".QueryBuilder"))
            .findFirst();
  }

  private static Optional<AbstractValue> start(String owner, Invocation call) {
    if (owner.endsWith(".BatchStatement") || owner.endsWith(".BatchStatementBuilder")) {
      return Optional.of(call.newObject(BATCH, withStatements(Draft.empty(), call).attributes()));
    } else if (!owner.endsWith(".QueryBuilder")) {
      return Optional.empty();
    }
    AbstractValue name = call.lastArgument().orElseGet(AbstractValue::opaque);
    AbstractValue none = CallObjects.constant("");
    return switch (call.method()) {
      case "insertInto" ->
          Optional.of(
              call.newObject(
                  owner.startsWith(BUILDER) ? INSERT : MUTABLE_INSERT,
                  Map.of(TABLE, name, COLUMNS, none, VALUES, none, CONDITION, none)));
      case "update" ->
          owner.startsWith(BUILDER)
              ? Optional.of(
                  call.newObject(UPDATE, Map.of(TABLE, name, COLUMNS, none, VALUES, none)))
              : Optional.empty();
      case "selectFrom" -> Optional.of(select(name, "*", call));
      case "literal" -> call.argument(0);
      case "bindMarker" -> Optional.of(call.newObject(MARKER, Map.of(MARKER, name)));
      case "now", "uuid", "currentTimeUuid", "currentTimestamp" ->
          Optional.of(
              AbstractValue.of(new Value.Random(call.method() + "()", List.of(call.site()))));
      default -> Optional.empty();
    };
  }

  private static AbstractValue onInsert(Draft insert, Invocation call) {
    Optional<String> column =
        call.argumentOrOpaque(0).text().filter(any -> call.method().equals("value"));
    if (column.isPresent()) {
      add(column.get(), call.argumentOrOpaque(1), insert, call);
    } else if (call.method().startsWith("value") || call.method().equals("json")) {
      Map<String, AbstractValue> row = new RowMaps(call).row();
      (row.isEmpty() ? Map.of(HOLE, AbstractValue.opaque()) : row)
          .forEach((name, value) -> add(name, value, insert, call));
    } else if (call.method().equals("ifNotExists")) {
      append(CONDITION, " IF NOT EXISTS", insert);
    } else if (call.method().equals("build")) {
      insert.parameters(call.arguments());
    }
    insert.sql(
        CallObjects.constant(
            "INSERT INTO %s (%s) VALUES (%s)%s"
                .formatted(
                    text(TABLE, insert),
                    text(COLUMNS, insert),
                    text(VALUES, insert),
                    text(CONDITION, insert))));
    if (call.isOn(INSERT)) {
      return call.newObject(INSERT, insert.attributes());
    }
    new CallObjects(call).storeInReceiver(insert);
    return call.receiver().orElseThrow();
  }

  private static void add(String column, AbstractValue value, Draft insert, Invocation call) {
    if (List.of(text(COLUMNS, insert).split(",", -1)).contains(column)) {
      return;
    }
    append(COLUMNS, column, insert);
    if (call.state().attribute(value, MARKER).isPresent()) {
      append(
          VALUES,
          "?" + (text(VALUES, insert).chars().filter(each -> each == '?').count() + 1),
          insert);
    } else {
      append(VALUES, ":" + column, insert);
      insert.parameter(CallObjects.constant(column), value);
    }
  }

  private static AbstractValue select(AbstractValue table, String columns, Invocation call) {
    Draft select = Draft.empty();
    select.attributes().put(TABLE, table);
    select.attributes().put(COLUMNS, CallObjects.constant(columns));
    select.sql(CallObjects.constant("SELECT " + columns + " FROM " + text(TABLE, select)));
    return call.newObject(SELECT, select.attributes());
  }

  /** Returns the query with one more column, if that is what the call adds. */
  private static Optional<AbstractValue> onSelect(Draft select, Invocation call) {
    String before = text(COLUMNS, select);
    String column = call.argumentOrOpaque(0).text().orElse("*");
    return Optional.ofNullable(select.attributes().get(TABLE))
        .filter(any -> call.method().equals("column"))
        .map(table -> select(table, before.equals("*") ? column : before + "," + column, call));
  }

  /** An update with a condition is not followed, since that may stop a retry. */
  private static Optional<AbstractValue> onUpdate(Draft update, Invocation call) {
    String method = call.method();
    Optional<String> column = call.argumentOrOpaque(0).text();
    if (method.equals("increment")
        || method.equals("decrement")
        || method.endsWith("pendListElement")) {
      column.ifPresent(name -> append(VALUES, "%s = %s + ?".formatted(name, name), update));
    } else if (method.equals("setColumn") && column.isPresent()) {
      append(COLUMNS, column.get() + " = :" + column.get(), update);
      update.parameter(CallObjects.constant(column.get()), call.argumentOrOpaque(1));
    } else if (method.equals("build")) {
      update.parameters(call.arguments());
    }
    // One addition decides. Without any, the parts that are not spelled still may.
    String additions = text(VALUES, update);
    if (!additions.isEmpty() || !text(COLUMNS, update).isEmpty()) {
      update.sql(
          CallObjects.constant(
              "UPDATE %s SET %s"
                  .formatted(
                      text(TABLE, update),
                      additions.isEmpty() ? text(COLUMNS, update) + " " + HOLE : additions)));
    }
    return method.startsWith("if")
        ? Optional.empty()
        : Optional.of(call.newObject(UPDATE, update.attributes()));
  }

  private static Optional<AbstractValue> onBatch(Draft batch, Invocation call) {
    String method = call.method();
    if (!method.startsWith("add") && !method.startsWith("set") && !method.equals("build")) {
      return Optional.empty();
    }
    new CallObjects(call).storeInReceiver(withStatements(batch, call));
    return call.receiver();
  }

  /** In place of a text, a batch has its statements, or null while it has none. */
  private static Draft withStatements(Draft batch, Invocation call) {
    Stream<AbstractValue> added =
        call.arguments().stream()
            .flatMap(
                given -> new CallObjects(call).elementsOf(given).orElse(List.of(given)).stream())
            .filter(given -> !given.references().isEmpty());
    batch.sql(added.reduce(batch.sql().orElseGet(AbstractValue.Null::new), AbstractValue::join));
    return batch;
  }

  private static void append(String part, String item, Draft draft) {
    String before = text(part, draft);
    draft
        .attributes()
        .put(part, CallObjects.constant(before.isEmpty() ? item : before + "," + item));
  }

  private static String text(String part, Draft draft) {
    return Optional.ofNullable(draft.attributes().get(part))
        .flatMap(AbstractValue::text)
        .orElse(HOLE);
  }
}
