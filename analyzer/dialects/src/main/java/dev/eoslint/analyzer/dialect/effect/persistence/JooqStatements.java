package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.effect.call.CallObjects;
import dev.eoslint.analyzer.dialect.effect.call.Draft;
import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.dialect.effect.persistence.JooqQuery.Part;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.knowledge.names.Words;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Translates the calls that build a query of jOOQ into SQL, so that it is judged as the written
 * statement is: {@code update(T).set(T.N, T.N.plus(1))} becomes {@code UPDATE t SET n = (n + 1)}.
 */
final class JooqStatements {
  private final Invocation call;
  private final JooqQuery query;
  private final List<JooqTerm> arguments;
  private final List<String> names;

  private JooqStatements(Invocation call, Draft draft) {
    this.call = call;
    this.query = new JooqQuery(draft);
    this.arguments = JooqTerm.argumentsOf(call);
    this.names = JooqTerm.namesIn(call);
  }

  /** Adds what one call says to the statement of {@code draft}. */
  static void add(Invocation call, Draft draft) {
    JooqStatements translation = new JooqStatements(call, draft);
    if (draft.sql().isEmpty()) {
      translation.start();
    } else if (draft.attributes().containsKey(Part.VERB.name())) {
      translation.clause();
      translation.query.finish(call.state());
    }
  }

  /** Returns the queries that a call is given, as a batch or an inherited {@code execute} is. */
  static Optional<Draft> givenTo(Invocation call) {
    CallObjects objects = new CallObjects(call);
    List<Optional<Draft>> queries =
        call.arguments().stream()
            .flatMap(given -> objects.elementsOf(given).orElse(List.of(given)).stream())
            .flatMap(each -> each.alternatives().stream())
            .filter(each ->
                objects.typeOf(each).filter(type -> type.startsWith(JooqTerm.PACKAGE)).isPresent())
            .map(objects::draftOf)
            .toList();
    if (queries.stream()
        .flatMap(Optional::stream)
        .noneMatch(each -> each.attributes().containsKey(Part.VERB.name()))) {
      return Optional.empty();
    }
    Draft all = Draft.empty();
    queries.forEach(each -> each.ifPresent(all::add));
    all.attributes().remove(Part.VERB.name());
    all.sql(
        CallObjects.constant(
            queries.stream()
                .map(each ->
                    each.flatMap(Draft::sql).flatMap(AbstractValue::text).orElse(JooqTerm.HOLE))
                .distinct()
                .collect(Collectors.joining("; "))));
    return Optional.of(all);
  }

  private void start() {
    String table = names.stream().findFirst().orElse(JooqTerm.HOLE);
    switch (call.method()) {
      case "insertInto" -> {
        query.start("INSERT", table);
        query.put(Part.COLUMNS, listed(1));
      }
      case "update" -> query.start("UPDATE", table);
      case "mergeInto" -> query.start("MERGE", table);
      case "delete", "deleteFrom", "truncate" -> query.start("DELETE", table);
      case "selectFrom" -> query.start("SELECT", table);
      case "select", "selectDistinct", "selectOne", "selectZero", "selectCount" -> {
        query.start("SELECT", "");
        query.put(Part.COLUMNS, listed(0));
      }
      default -> {
        whole(table);
        return;
      }
    }
    query.finish(call.state());
  }

  /** A batch or a fetch takes queries, a text of SQL, or a table with conditions. */
  private void whole(String table) {
    Optional<Draft> given = givenTo(call);
    AbstractValue first = call.argumentOrOpaque(0);
    if (given.isPresent()) {
      query.draft().add(given.get());
    } else if (first.text().isPresent()
        || table.equals(JooqTerm.HOLE)
        || !call.method().startsWith("fetch")) {
      query.draft().sql(first);
      query.draft().parameters(call.arguments().stream().skip(1).toList());
    } else {
      query.start("SELECT", table);
      restrict("AND", "%s", 1);
      query.finish(call.state());
    }
  }

  private void clause() {
    String conflict = query.get(Part.CONFLICT);
    switch (call.method()) {
      case "columns" -> query.put(Part.COLUMNS, listed(0));
      case "values" -> values();
      case "set" -> set();
      case "setNull" ->
          query.set(listed(0), new JooqTerm(Optional.empty(), new AbstractValue.Null()));
      case "setAllToExcluded",
          "setNonKeyToExcluded",
          "setNonPrimaryKeyToExcluded",
          "setNonConflictingKeyToExcluded" ->
          setUnseen();
      case "select" -> query.put(Part.SOURCE, listed(0));
      case "onConflict" ->
          query.put(
              Part.CONFLICT,
              names.isEmpty() || names.contains(JooqTerm.HOLE)
                  ? "ON CONFLICT"
                  : "ON CONFLICT (" + listed(0) + ")");
      case "onConflictOnConstraint" -> query.put(Part.CONFLICT, "ON CONFLICT ON CONSTRAINT named");
      case "onConflictDoNothing", "onDuplicateKeyIgnore" ->
          query.put(Part.CONFLICT, "ON CONFLICT DO NOTHING");
      case "onDuplicateKeyUpdate" -> query.put(Part.CONFLICT, "ON DUPLICATE KEY UPDATE");
      case "doNothing" -> query.put(Part.CONFLICT, conflict + " DO NOTHING");
      case "doUpdate" -> query.put(Part.CONFLICT, conflict + " DO UPDATE SET");
      case "whenNotMatchedThenInsert" -> query.put(Part.SOURCE, "INSERT");
      case "whenMatchedThenUpdate", "thenUpdate" -> query.put(Part.SOURCE, "");
      case "returning", "returningResult" -> query.put(Part.RETURNING, listed(0));
      case "where", "and", "on", "whenMatchedAnd" -> restrict("AND", "%s", 0);
      case "or" -> restrict("OR", "%s", 0);
      case "andNot" -> restrict("AND", "NOT %s", 0);
      case "whereExists", "andExists" -> restrict("AND", "EXISTS (%s)", 0);
      case "whereNotExists", "andNotExists" -> restrict("AND", "NOT EXISTS (%s)", 0);
      case "orNot", "orExists", "orNotExists" -> query.restrict("OR", JooqTerm.HOLE);
      default -> tables();
    }
  }

  private void tables() {
    if (query.get(Part.VERB).equals("SELECT")
        && (call.method().equals("from") || Words.of(call.method()).contains("join"))) {
      query.put(
          Part.TABLE,
          Stream.concat(
                  Stream.of(query.get(Part.TABLE)).filter(known -> !known.isEmpty()),
                  names.stream())
              .collect(Collectors.joining(" JOIN ")));
    }
  }

  private void restrict(String operator, String form, int first) {
    List<JooqTerm> conditions = arguments.subList(first, arguments.size());
    conditions.forEach(each -> query.draft().nextParameter(each.value()));
    conditions.forEach(each -> query.bind(each.bound(new CallObjects(call))));
    // A condition in plain SQL is followed by its parameters.
    conditions.stream()
        .findFirst()
        .flatMap(each -> each.value().text())
        .map(plain -> Stream.of("(" + plain + ")"))
        .orElseGet(() -> conditions.stream().map(each -> each.sql().orElse(JooqTerm.HOLE)))
        .forEach(text -> query.restrict(operator, form.formatted(text)));
  }

  private void values() {
    List<String> columns =
        Stream.of(query.get(Part.COLUMNS).split(",", -1)).filter(name -> !name.isEmpty()).toList();
    if (!query.get(Part.VERB).equals("INSERT")) {
      arguments.forEach(each -> query.draft().nextParameter(each.value()));
    } else if (columns.size() == arguments.size() && !columns.contains(JooqTerm.HOLE)) {
      IntStream.range(0, columns.size())
          .forEach(index -> query.set(columns.get(index), arguments.get(index)));
    } else {
      // One value stands for all, and one that changes matters most.
      arguments.stream()
          .max(
              Comparator.comparing(
                  each -> ValueOrigins.of(each.value(), call.state()).changesOnRetry()))
          .ifPresent(each -> query.set(JooqTerm.HOLE, each));
    }
  }

  /** Of a merge, only the update of a row that is there can add up. */
  private void set() {
    if (query.get(Part.SOURCE).equals("INSERT")) {
      return;
    } else if (arguments.size() == 2) {
      query.set(names.get(0), arguments.get(1));
      return;
    }
    AbstractValue given = call.argumentOrOpaque(0);
    CallObjects objects = new CallObjects(call);
    if (objects.mapOf(given).isPresent()
        || objects.typeOf(given).filter(type -> type.endsWith("Map")).isPresent()) {
      // Unlike a record, a map can hold expressions.
      query.set(JooqTerm.HOLE, new JooqTerm(Optional.of(JooqTerm.HOLE), given));
    } else {
      new JooqRow(given, call).addTo(query);
    }
  }

  private void setUnseen() {
    query.set(JooqTerm.HOLE, new JooqTerm(Optional.empty(), AbstractValue.opaque()));
  }

  private String listed(int first) {
    return names.stream().skip(first).collect(Collectors.joining(","));
  }
}
