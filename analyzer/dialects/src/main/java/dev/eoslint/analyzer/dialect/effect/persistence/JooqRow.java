package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.effect.call.CallObjects;
import dev.eoslint.analyzer.dialect.effect.guard.Check;
import dev.eoslint.analyzer.dialect.effect.guard.Checks;
import dev.eoslint.analyzer.dialect.effect.guard.Computed;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.PathFact;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.knowledge.names.Words;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** A record or a generated POJO of jOOQ, with the columns that the code has set. */
record JooqRow(AbstractValue value, Invocation call) {
  private static final String TABLE = "table of row";
  private static final String COLUMN = "column ";

  /** The heap does not hold a fetched row, so what is set in it is a fact of the path. */
  private record Assigned(Check row, String column, AbstractValue value) implements PathFact {}

  /** Returns a row without values, which {@code call} makes. */
  static JooqRow created(String type, String table, Invocation call) {
    return new JooqRow(call.newObject(type, Map.of(TABLE, CallObjects.constant(table))), call);
  }

  /** Returns the table of a record, POJO or DAO, by the names that the generator gives them. */
  static Optional<String> tableOf(String type) {
    return type.contains(".tables.")
        ? LibraryName.JOOQ_TABLE_OF_CLASS.partOf(type).map(Words::inSnakeCase)
        : Optional.empty();
  }

  Optional<String> table() {
    return call.state()
        .attribute(value, TABLE)
        .flatMap(AbstractValue::text)
        .or(() -> fetch().flatMap(query -> query.store().names().stream().findFirst()))
        .or(() -> new CallObjects(call).typeOf(value).flatMap(JooqRow::tableOf));
  }

  boolean isNew() {
    return call.state().attribute(value, TABLE).isPresent() || instance().isPresent();
  }

  /** The generated classes may be among the sources. */
  private Optional<Instance> instance() {
    return call.state().object(value, Instance.class).filter(Instance::isCreated);
  }

  /** Returns the query that has fetched it: the last one, as earlier ones only gave its key. */
  Optional<Check> fetch() {
    return Checks.among(value.sources(), call.state()).stream()
        .reduce((earlier, later) -> later)
        .filter(any -> !isNew());
  }

  AbstractValue get(String column) {
    return Optional.ofNullable(columns().get(column))
        .orElseGet(() ->
            AbstractValue.derivedFrom(Sources.of(value, call.state()))
                .withSources(
                    fetch()
                        .map(row ->
                            Set.of(
                                call.state()
                                    .addFact(
                                        new Computed.Operand(
                                            row.ofColumn(column, Check.Kind.LOOKUP)))))
                        .orElseGet(Set::of)));
  }

  void set(String column, AbstractValue content) {
    State state = call.state();
    fetch().ifPresent(row -> state.addFact(new Assigned(row, column, content)));
    instance().ifPresent(row -> state.update(value.references().get(0), row.with(column, content)));
    state
        .object(value, LibraryObject.class)
        .ifPresent(row -> {
          Map<String, AbstractValue> attributes = new TreeMap<>(row.attributes());
          attributes.put(COLUMN + column, content);
          state.update(
              value.references().get(0), new LibraryObject(row.type(), row.creation(), attributes));
        });
  }

  /** Returns the values by column. Those that are not seen are all under {@link JooqTerm#HOLE}. */
  Map<String, AbstractValue> columns() {
    Map<String, AbstractValue> columns = new TreeMap<>();
    instance()
        .ifPresent(row ->
            row.fields()
                .forEach((name, content) ->
                    columns.put(
                        name.equals(JooqTerm.HOLE) ? name : Words.inSnakeCase(name), content)));
    call.state().object(value, LibraryObject.class).stream()
        .flatMap(row -> row.attributes().entrySet().stream())
        .filter(each -> each.getKey().startsWith(COLUMN))
        .forEach(each -> columns.put(each.getKey().substring(COLUMN.length()), each.getValue()));
    // jOOQ leaves a null to the default of its column.
    columns.values().removeIf(AbstractValue.Null.class::isInstance);
    fetch()
        .ifPresent(row ->
            call.state().allStatuses(Assigned.class).stream()
                .filter(each -> each.row.equals(row))
                .forEach(each -> columns.put(each.column, each.value)));
    if (columns.isEmpty()) {
      columns.put(JooqTerm.HOLE, AbstractValue.derivedFrom(Sources.of(value, call.state())));
    }
    return columns;
  }

  void addTo(JooqQuery query) {
    columns()
        .forEach((column, content) -> query.set(column, new JooqTerm(Optional.empty(), content)));
  }
}
