package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.effect.call.CallObjects;
import dev.eoslint.analyzer.dialect.effect.call.Draft;
import dev.eoslint.analyzer.dialect.effect.call.EffectReporter;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.ThirdPartySemantics;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.knowledge.names.BeanProperties;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The records and DAOs that jOOQ generates. Their writes are judged as the statements that they
 * run, at the application's call, whether or not the generated classes are among the sources.
 */
public record JooqRecords(StatementExecutions executions) implements ThirdPartySemantics {
  private static final String RECORD = "org.jooq.UpdatableRecord";
  private static final Set<String> WRITES = Set.of("insert", "store", "update", "merge", "delete");

  @Override
  public boolean replaces(MethodSymbol method) {
    return !method.declaration().isConstructor()
        && JooqRow.tableOf(method.owner().qualifiedName()).isPresent();
  }

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    // An inherited method is asked of the library's base class.
    String type =
        call.typeName().startsWith("org.jooq.impl.")
            ? call.receiver().flatMap(call.state()::projectTypeOf).stream()
                .flatMap(own -> own.lineage().stream())
                .map(TypeSymbol::qualifiedName)
                .filter(name -> JooqRow.tableOf(name).isPresent())
                .findFirst()
                .orElse(call.typeName())
            : call.typeName();
    Optional<String> table = JooqRow.tableOf(type);
    if (call.isOn("org.jooq.DSLContext")) {
      return onContext(call);
    } else if (type.contains(".daos.")) {
      return table.flatMap(name -> onDao(name, call));
    } else if (call.method().equals(Method.CONSTRUCTOR)) {
      return table.map(name -> constructed(name, call));
    }
    return call.receiver()
        .map(value -> new JooqRow(value, call))
        .filter(row ->
            table.isPresent()
                || type.equals(RECORD)
                || type.startsWith("org.jooq.Record")
                || (type.isEmpty() && isFetchedByJooq(row)))
        .flatMap(row -> onRow(row, call));
  }

  /** A variable that is declared with {@code var} gives the row no type. */
  private static boolean isFetchedByJooq(JooqRow row) {
    return row.fetch().filter(query -> LibraryName.JOOQ_FETCH.matches(query.call())).isPresent();
  }

  private Optional<AbstractValue> onContext(Invocation call) {
    if (call.arguments().isEmpty()) {
      return Optional.empty();
    } else if (call.method().equals("newRecord")) {
      JooqRow row = JooqRow.created(RECORD, JooqTerm.namesIn(call).get(0), call);
      call.argument(1).ifPresent(source -> new JooqRow(source, call).columns().forEach(row::set));
      return Optional.of(row.value());
    }
    List<String> words = Words.of(call.method());
    if (words.size() != 2 || !WRITES.contains(words.get(1))) {
      return Optional.empty();
    }
    JooqRow row = givenRow(call);
    Draft draft = statement(words.get(1), row.table().orElse(JooqTerm.HOLE), row);
    return Optional.of(
        words.get(0).equals("batch")
            ? new CallObjects(call).created("org.jooq.Query", draft)
            : execute(draft, call));
  }

  private static JooqRow givenRow(Invocation call) {
    return new JooqRow(EntityWrites.entityIn(call.argumentOrOpaque(0), call), call);
  }

  private Optional<AbstractValue> onDao(String table, Invocation call) {
    List<String> words = Words.of(call.method());
    String verb = words.stream().findFirst().orElse("");
    if (WRITES.contains(verb)) {
      return Optional.of(execute(statement(verb, table, givenRow(call)), call));
    } else if (!Set.of("fetch", "find", "exists", "count").contains(verb)) {
      return Optional.empty();
    }
    JooqQuery query = new JooqQuery(Draft.empty());
    query.start("SELECT", table);
    if (words.contains("by")) {
      query.restrict(
          "AND", String.join("_", words.subList(words.indexOf("by") + 1, words.size())) + " = ?");
    }
    query.draft().parameters(call.arguments());
    query.finish(call.state());
    return Optional.of(execute(query.draft(), call));
  }

  /** Only the generated class tells in which order a constructor takes the columns. */
  private static AbstractValue constructed(String table, Invocation call) {
    JooqRow row = JooqRow.created(call.typeName(), table, call);
    int count = call.arguments().size();
    List<String> columns =
        call.type().filter(any -> count > 1).flatMap(JavaType::generated).stream()
            .flatMap(
                type -> type.declaration().methods(Method.CONSTRUCTOR, count).stream().limit(1))
            .flatMap(constructor -> constructor.parameters().stream())
            .map(parameter -> Words.inSnakeCase(parameter.name()))
            .toList();
    if (columns.size() == count) {
      IntStream.range(0, count)
          .forEach(index -> row.set(columns.get(index), call.arguments().get(index)));
    } else {
      row.set(JooqTerm.HOLE, call.derivedResult());
    }
    return row.value();
  }

  private Optional<AbstractValue> onRow(JooqRow row, Invocation call) {
    String method = call.method();
    int count = call.arguments().size();
    if (WRITES.contains(method) && (count == 0 || call.type().isPresent())) {
      String verb = method.equals("store") && isFoundOrCreated(call) ? "update" : method;
      return Optional.of(execute(statement(verb, row.table().orElse(JooqTerm.HOLE), row), call));
    } else if (method.startsWith("from") && count > 0) {
      new JooqRow(call.argumentOrOpaque(0), call).columns().forEach(row::set);
    } else if (Set.of("set", "setValue", "with").contains(method) && count == 2) {
      row.set(JooqTerm.namesIn(call).get(0), call.argumentOrOpaque(1));
    } else if (Set.of("get", "getValue").contains(method) && count > 0) {
      return Optional.of(JooqTerm.namesIn(call).get(0))
          .filter(column -> !column.equals(JooqTerm.HOLE))
          .map(row::get);
    } else if (BeanProperties.ofSetter(method).isPresent() && count == 1) {
      row.set(
          Words.inSnakeCase(BeanProperties.ofSetter(method).orElseThrow()),
          call.argumentOrOpaque(0));
    } else {
      return BeanProperties.ofGetter(method)
          .filter(any -> count == 0)
          .map(property -> row.get(Words.inSnakeCase(property)));
    }
    return Optional.of(row.value());
  }

  /** A retry fetches the record that the first attempt has created in place of a missing one. */
  private static boolean isFoundOrCreated(Invocation store) {
    return Syntax.receiverAt(store.site(), store.frame())
        .flatMap(Expression::simpleName)
        .flatMap(store.state()::variable)
        .stream()
        .flatMap(value -> value.alternatives().stream())
        .anyMatch(each -> new JooqRow(each, store).fetch().isPresent());
  }

  /** {@code store} inserts a record unless a query has fetched it. */
  private static Draft statement(String verb, String table, JooqRow row) {
    JooqQuery query = new JooqQuery(Draft.empty());
    boolean updates = verb.equals("update") || (!verb.equals("insert") && row.fetch().isPresent());
    query.start(verb.equals("delete") ? "DELETE" : updates ? "UPDATE" : "INSERT", table);
    row.addTo(query);
    if (verb.equals("merge") && !updates) {
      query.put(JooqQuery.Part.CONFLICT, "ON DUPLICATE KEY UPDATE");
      row.addTo(query);
    }
    query.finish(row.call().state());
    return query.draft();
  }

  private AbstractValue execute(Draft draft, Invocation call) {
    String name =
        call.type().isEmpty() ? "UpdatableRecord." + call.method() : EffectReporter.callOf(call);
    return executions.execute(draft, name, call.derivedResult(), call);
  }
}
