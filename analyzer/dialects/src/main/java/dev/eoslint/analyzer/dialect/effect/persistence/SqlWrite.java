package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.checker.program.Placeholders;
import dev.eoslint.analyzer.checker.program.Selection;
import dev.eoslint.analyzer.checker.program.Selection.Criterion;
import dev.eoslint.analyzer.checker.program.Selection.Operator;
import dev.eoslint.analyzer.checker.program.WriteDetails;
import dev.eoslint.analyzer.dialect.effect.call.CopiedValues;
import dev.eoslint.analyzer.dialect.effect.call.Draft;
import dev.eoslint.analyzer.dialect.effect.call.EffectReporter;
import dev.eoslint.analyzer.dialect.effect.call.OperationName;
import dev.eoslint.analyzer.dialect.effect.call.StoreClient;
import dev.eoslint.analyzer.dialect.effect.call.StoreSetup;
import dev.eoslint.analyzer.dialect.effect.condition.Change;
import dev.eoslint.analyzer.dialect.effect.condition.Operand;
import dev.eoslint.analyzer.dialect.effect.condition.Operands;
import dev.eoslint.analyzer.dialect.effect.condition.Rematch;
import dev.eoslint.analyzer.dialect.effect.guard.Check;
import dev.eoslint.analyzer.dialect.effect.guard.Checks;
import dev.eoslint.analyzer.dialect.effect.guard.Computed;
import dev.eoslint.analyzer.dialect.effect.guard.DuplicateKeys;
import dev.eoslint.analyzer.dialect.effect.guard.KeyValues;
import dev.eoslint.analyzer.dialect.effect.guard.Replacements;
import dev.eoslint.analyzer.dialect.effect.guard.Replacements.Replacement;
import dev.eoslint.analyzer.dialect.effect.guard.Store;
import dev.eoslint.analyzer.dialect.effect.guard.StoreLog;
import dev.eoslint.analyzer.dialect.effect.guard.StoredConstants;
import dev.eoslint.analyzer.dialect.effect.guard.UncheckedInserts;
import dev.eoslint.analyzer.dialect.effect.guard.Write;
import dev.eoslint.analyzer.dialect.effect.idempotency.IdempotencyNames;
import dev.eoslint.analyzer.dialect.effect.idempotency.Judgement;
import dev.eoslint.analyzer.dialect.effect.idempotency.KafkaTransactions;
import dev.eoslint.analyzer.dialect.effect.idempotency.SecondRun;
import dev.eoslint.analyzer.dialect.effect.idempotency.SecondRun.Answer;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteDescription;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteJudge;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteOperation;
import dev.eoslint.analyzer.dialect.effect.origin.Label;
import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.dialect.effect.sql.BoundColumns;
import dev.eoslint.analyzer.dialect.effect.sql.LimitedWrite;
import dev.eoslint.analyzer.dialect.effect.sql.SqlClassifier;
import dev.eoslint.analyzer.dialect.effect.sql.Statement;
import dev.eoslint.analyzer.dialect.effect.sql.StatementShape;
import dev.eoslint.analyzer.dialect.effect.sql.UpdatedValues;
import dev.eoslint.analyzer.dialect.effect.sql.UpsertBranch;
import dev.eoslint.analyzer.dialect.effect.sql.WhereClause;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Scalars;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.Effect.Basis;
import dev.eoslint.analyzer.model.Effect.Repetition;
import dev.eoslint.analyzer.model.FailureDomain;
import dev.eoslint.analyzer.model.IdempotencyEvidence;
import dev.eoslint.analyzer.model.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Describes SQL statements by their text, their parameters and the handlers around them. */
public record SqlWrite(Statement statement, StatementShape shape, Draft draft) {
  /** The methods of Spring's JDBC clients that throw for an empty result. */
  private static final Set<String> ONE_ROW =
      Set.of("queryForObject", "queryForMap", "single", "singleValue", "singleRow");

  /** Describes a call of an unknown client whose first argument is recognizably SQL. */
  public static Optional<WriteDescription> ofArguments(Invocation call) {
    if (call.arguments().isEmpty()) {
      return Optional.empty();
    }
    Draft draft = Draft.empty();
    draft.sql(call.arguments().get(0));
    draft.parameters(call.arguments().subList(1, call.arguments().size()));
    return Optional.of(of(JooqStatements.givenTo(call).orElse(draft), call.state()))
        .filter(sql -> sql.statement.table().isPresent())
        .map(sql -> sql.describe(call));
  }

  /** Returns whether a call is given a query of jOOQ, which is built for nothing but running it. */
  public static boolean runsQuery(Invocation call) {
    return call.method().toLowerCase(Locale.ROOT).endsWith("execute")
        && JooqStatements.givenTo(call).isPresent();
  }

  static SqlWrite of(Draft draft, State state) {
    List<String> texts = draft.sql().map(sql -> texts(sql, state)).orElseGet(List::of);
    if (draft.has(Draft.Mark.QUERY)) {
      // A query reads, unless the start of its text shows something else.
      String hole = String.valueOf(SqlClassifier.HOLE);
      texts = texts.stream().map(it -> it.startsWith(hole) ? "SELECT " + it : it).toList();
    }
    return new SqlWrite(
        SqlClassifier.classify(texts), new StatementShape(String.join(" ", texts)), draft);
  }

  WriteDescription describe(Invocation invocation) {
    LimitedWrite.Retry limited = limitedRetry(invocation.state());
    if (limited != LimitedWrite.Retry.SAME_ROWS) {
      return limited == LimitedWrite.Retry.NEXT_ROW
          ? WriteDescription.add("a retry takes the next row that meets the condition")
          : WriteDescription.unknown(Basis.SEEMS_REPEATABLE);
    }
    WriteDescription write =
        operation(invocation).rewriting(writtenBack(invocation).map(column -> "'" + column + "'"));
    List<IdempotencyEvidence> evidence = new ArrayList<>();
    Rematch inValues = statement.rematchInValues(operands(invocation.state()));
    Rematch rematch = Rematch.ofAll(List.of(rematch(invocation.state()), inValues)).at(invocation);
    if (statement.operation() == WriteOperation.ADD
        ? rematch.isUnknown()
        : statement.operation() == WriteOperation.UNKNOWN && !inValues.holds()) {
      write = WriteDescription.unknown(Basis.SEEMS_REPEATABLE);
    } else if (statement.operation() == WriteOperation.ADD) {
      rematch.guard(invocation.site()).ifPresent(evidence::add);
    }
    if (statement.insert().isPresent() || lacksKey(invocation)) {
      SecondRun.OtherKey key =
          lacksKey(invocation) ? SecondRun.OtherKey.NONE : SecondRun.OtherKey.UNSEEN;
      if (!isReplaced(invocation)) {
        write = write.meeting(StoreClient.ofStatement(invocation).conflict(key, invocation));
      }
      replacement(invocation).map(Replacement::evidence).ifPresent(evidence::add);
    }
    return write.guardedBy(evidence).answering(answer(invocation));
  }

  private Optional<Replacement> replacement(Invocation insert) {
    return Replacements.before(
        insert, Store.of(FailureDomain.RELATIONAL_DATABASE, table()), key(insert)::valueOfColumn);
  }

  /** Returns whether a retry deletes the row before it inserts it again. */
  private boolean isReplaced(Invocation insert) {
    return replacement(insert).filter(Replacement::freesKeys).isPresent();
  }

  private void noteRemoval(Store store, String call, Invocation delete) {
    State state = delete.state();
    Replacements.addDeletion(
        store,
        call,
        onlyText(state)
            .filter(any -> !shape.readsSeveralTables())
            .map(text -> criteriaOf(text, delete))
            .orElseGet(List::of),
        shape.deletes() ? Replacements.Removal.AT_ONCE : Replacements.Removal.NEVER,
        delete);
  }

  static WriteDescription.Key rowKey(ValueOrigins origins) {
    return new WriteDescription.Key(
        origins, "a retry inserts a second row because '%s' generates its key"::formatted);
  }

  /** Returns whether a retry meets the statement's condition, whichever of its texts runs. */
  private Rematch rematch(State state) {
    List<String> texts = draft.sql().map(sql -> texts(sql, state)).orElseGet(List::of);
    Stream<Statement> candidates =
        texts.size() > 1 ? texts.stream().map(SqlClassifier::classify) : Stream.of(statement);
    return Rematch.common(candidates.map(each -> each.rematch(operands(state))).toList());
  }

  private LimitedWrite.Retry limitedRetry(State state) {
    return onlyText(state)
        .filter(any -> statement.operation() != WriteOperation.READ)
        .map(text -> LimitedWrite.of(text, statement, operands(state)))
        .orElse(LimitedWrite.Retry.SAME_ROWS);
  }

  private Function<String, Optional<Operand>> operands(State state) {
    Operands operands = new Operands(Store.of(FailureDomain.RELATIONAL_DATABASE, table()), state);
    return name -> new BoundParameters(draft, state).valueOf(name).map(operands::of);
  }

  /** Returns the column that is set to a value calculated from an earlier query of it. */
  private Optional<String> writtenBack(Invocation invocation) {
    State state = invocation.state();
    Store table = Store.of(FailureDomain.RELATIONAL_DATABASE, table());
    return Stream.concat(
            Computed.operandsOf(draft.attributes().values(), state)
                .filter(read -> read.store().is(table)),
            Computed.accumulated(state).filter(read -> read.store().mayBe(table)))
        .flatMap(read -> read.column().stream())
        .filter(column -> !IdempotencyNames.isBookkeeping(column))
        .filter(column -> shape.assigns(column) && rematch(state).holds())
        .findFirst();
  }

  /** Records what the statement reads or writes, and returns its labelled result. */
  AbstractValue access(
      FailureDomain domain,
      String call,
      AbstractValue result,
      EffectReporter reporter,
      Invocation invocation) {
    StoreLog.prefixesKeys(Store.of(domain, table()), prefixes(invocation), invocation);
    StoreLog.findsRowsBy(keys(invocation), invocation);
    if (shape.drawsFromSequence()) {
      return Label.GENERATED.on(result, invocation.site(), "nextval", invocation.state());
    } else if (statement.operation() == WriteOperation.READ) {
      Check row =
          Check.lookup(
                  shape.condition(),
                  call,
                  Store.of(domain, shape.readsSeveralTables() ? "" : table()),
                  invocation)
              .selecting(selection(invocation));
      if (invocation.arguments().isEmpty()) {
        StoreLog.asksWith(
            draft.parameterNames().flatMap(name -> draft.parameter(name).stream()).toList(),
            invocation);
      }
      return Checks.resultOf(
          shape.onlyColumn().map(column -> row.ofColumn(column, row.kind())).orElse(row),
          result,
          invocation);
    }
    if (reliesOnUndeclaredKey(invocation)) {
      StoreLog.assumesKey(invocation);
    }
    if (key(invocation).isUntraced()) {
      StoreLog.doubtsKey(invocation);
    }
    Store store = Store.of(domain, table());
    key(invocation).noteRow(store);
    noteOverwrites(store, reporter, invocation);
    Judgement judged = WriteJudge.judge(describe(invocation));
    judged
        .rejection()
        .ifPresent(how -> UncheckedInserts.note(how, store, key(invocation).columns(), invocation));
    AbstractValue count =
        switch (judged.answer()) {
          case SAME -> result;
          // It guards an insert of the missing row. The search keeps taking the call for a write.
          case ROW_EXISTS ->
              Checks.resultOf(
                  Check.of(Check.Kind.LOOKUP, call, store, invocation), result, invocation.state());
          case NOT_INSERTED, NOT_MATCHED ->
              Checks.resultOf(
                  Check.of(
                          judged.answer() == Answer.NOT_INSERTED
                              ? Check.Kind.CLAIM
                              : Check.Kind.UNTRACKED,
                          call,
                          store,
                          invocation)
                      .selecting(selection(invocation)),
                  result,
                  invocation);
        };
    if (shape.deletes() || shape.marksDeleted()) {
      noteRemoval(store, call, invocation);
    }
    WriteDetails details =
        rematch(invocation.state()).at(invocation).isUnknown()
            ? details(invocation.state()).answering(WriteDetails.Answer.UNKNOWN)
            : details(invocation.state());
    writeKind(judged.repetition(), invocation)
        .map(kind ->
            new Write(store, kind, Optional.empty(), Optional.empty(), marks(invocation), details))
        .ifPresentOrElse(
            write -> reporter.writes(write, call, invocation),
            () -> StoreLog.changesAmount(store, details, invocation));
    return count;
  }

  private void noteOverwrites(Store store, EffectReporter reporter, Invocation write) {
    if (statement.operation() != WriteOperation.SET || !KafkaTransactions.surround(write)) {
      return;
    }
    CopiedValues.noteCopies(store, statement.copiedColumns(), write);
    if (rematch(write.state()).at(write).fails()) {
      return;
    }
    statement
        .changes(operands(write.state()))
        .forEach((column, change) -> {
          reporter
              .doubts()
              .ofCopy(CopiedValues.column(store, column), change.value().values(), write);
          if (change.kind() == Change.Kind.SET && rematch(write.state()).holds()) {
            reporter.doubts().ofStatus(store, column, change.value(), write);
          }
        });
  }

  /** Returns the columns by which an update may mark its record. An amount leaves no such trace. */
  private Set<String> marks(Invocation invocation) {
    Optional<String> writtenBack = writtenBack(invocation);
    Set<String> amounts = shape.addedColumns();
    return shape.updatedColumns().stream()
        .filter(column ->
            IdempotencyNames.isBookkeeping(column)
                || !(amounts.contains(column)
                    || writtenBack.filter(column::equalsIgnoreCase).isPresent()))
        .collect(Collectors.toSet());
  }

  private WriteDetails details(State state) {
    return StoredConstants.setting(
            onlyText(state).map(text -> changedValues(text, state)).orElseGet(Map::of))
        .binding(placeholders(state));
  }

  /** Returns what an update sets, less the constants that its condition already demands. */
  private Map<String, Optional<String>> changedValues(String sql, State state) {
    Map<String, Optional<String>> values =
        new LinkedHashMap<>(UpdatedValues.of(sql, constants(state)));
    List<Criterion> demanded =
        values.isEmpty() ? List.of() : WhereClause.criteriaOf(sql, constants(state));
    values
        .entrySet()
        .removeIf(set ->
            set.getValue().isPresent()
                && demanded.contains(
                    Criterion.against(set.getKey(), Operator.IN, List.of(set.getValue()))));
    return values;
  }

  /**
   * Returns which rows the statement selects. The columns of a join may belong to any table, so it
   * has no criteria.
   */
  Selection selection(Invocation call) {
    State state = call.state();
    return new Selection(
        onlyText(state)
            .filter(any -> !shape.writes() && !shape.readsSeveralTables())
            .map(text -> criteriaOf(text, call))
            .orElseGet(List::of),
        ONE_ROW.contains(call.method()) && !shape.mayAlwaysAnswer(),
        placeholders(state));
  }

  /** Returns the tests of the statement's condition, each key with the value that it is given. */
  private List<Criterion> criteriaOf(String sql, Invocation call) {
    State state = call.state();
    Placeholders bound = BoundColumns.keysOf(sql, statement);
    return WhereClause.criteriaOf(sql, constants(state)).stream()
        .map(test ->
            bound.keys().entrySet().stream()
                .filter(key ->
                    WriteDetails.columnName(Words.afterLastDot(key.getKey())).equals(test.column()))
                .flatMap(key -> parameterAt(key.getValue(), bound.count(), call).stream())
                .findFirst()
                .map(value -> KeyValues.bound(test, value, state))
                .orElse(test))
        .toList();
  }

  /** Returns the constant with which each key starts, or each value of an insert. */
  private Map<String, String> prefixes(Invocation call) {
    Placeholders bound = placeholders(call.state());
    Map<String, String> prefixes = new HashMap<>();
    (bound.keys().isEmpty() ? bound.values() : bound.keys())
        .forEach((column, place) ->
            parameterAt(place, bound.count(), call)
                .flatMap(Draft::prefixOf)
                .ifPresent(prefix -> prefixes.put(column, prefix)));
    return prefixes;
  }

  /** Returns the values by which the statement finds rows that are there. */
  private List<AbstractValue> keys(Invocation call) {
    BoundParameters named = new BoundParameters(draft, call.state());
    return onlyText(call.state()).map(text -> BoundColumns.keysOf(text, statement)).stream()
        .flatMap(bound ->
            bound.keys().values().stream()
                .flatMap(place ->
                    parameterAt(place, bound.count(), call)
                        .or(() -> named.valueOf(place))
                        .stream()))
        .toList();
  }

  /** Returns a parameter. Those of a query on {@code JdbcTemplate} are its last arguments. */
  private Optional<AbstractValue> parameterAt(String place, int questionMarks, Invocation call) {
    int first = call.arguments().size() - questionMarks;
    return draft.parameterNames().findAny().isEmpty() && first > 0 && Scalars.isNumber(place)
        ? call.argument(first + Integer.parseInt(place) - 1)
        : draft.parameter(place);
  }

  private Placeholders placeholders(State state) {
    return onlyText(state)
        .filter(any -> !shape.readsSeveralTables())
        .map(text -> BoundColumns.of(text, statement))
        .orElse(Placeholders.NONE);
  }

  private Optional<String> onlyText(State state) {
    return draft
        .sql()
        .map(sql -> texts(sql, state))
        .filter(texts -> texts.size() == 1)
        .map(texts -> texts.get(0));
  }

  private Function<String, Optional<String>> constants(State state) {
    return name -> draft.parameter(name).flatMap(value -> StoredConstants.of(value, state));
  }

  /** An upsert that names its key fails without one, so only other inserts can go unnoticed. */
  private boolean reliesOnUndeclaredKey(Invocation invocation) {
    return (statement.insert().isPresent() || !shape.columnsOfAnyConflict().isEmpty())
        && invocation.engine().semantics(TableKeys.class).stream()
            .noneMatch(keys -> keys.declares(table()));
  }

  /** Returns in what way the update count tells the first attempt from a retry, if it does. */
  private Answer answer(Invocation invocation) {
    if (lacksKey(invocation)) {
      return Answer.SAME;
    } else if (shape.inserts() && shape.updates() && statement.operation() != WriteOperation.ADD) {
      return upsertTellsRetry(invocation) ? Answer.NOT_MATCHED : Answer.SAME;
    } else if (shape.inserts() && statement.operation() == WriteOperation.SET) {
      return shape.replaces() ? Answer.SAME : Answer.NOT_INSERTED;
    }
    if (shape.deletes() || rematch(invocation.state()).at(invocation).fails()) {
      return Answer.NOT_MATCHED;
    }
    return shape.updatedColumns().isEmpty()
            || table().isEmpty()
            || Syntax.isDropped(invocation.site(), invocation.frame())
        ? Answer.SAME
        : Answer.ROW_EXISTS;
  }

  /**
   * An upsert counts the row that it overwrites, unless MySQL's driver is told to count changes.
   */
  private boolean upsertTellsRetry(Invocation call) {
    UpsertBranch branch = shape.upsertBranch();
    return rematch(call.state()).at(call).fails()
        || branch.showsInResult()
        || (StoreSetup.shows(StoreSetup::countsChangedRows, call)
            && !branch.readsClock()
            && statement.row().columns().stream()
                .filter(shape::assigns)
                .noneMatch(column -> key(call).originsOf(column).changesOnRetry()));
  }

  private Optional<Write.Kind> writeKind(Repetition repetition, Invocation invocation) {
    // Without a schema, only its name suggests that a table is keyed by the record.
    boolean keyed =
        holdsPositions(invocation)
            || (repetition == Repetition.ADDS_OR_FAILS
                && IdempotencyNames.isInbox(table())
                && (hasKey(invocation) || !KafkaTransactions.surround(invocation)));
    if (shape.deletes() || shape.marksDeleted()) {
      return Optional.of(Write.Kind.DELETE);
    } else if (lacksKey(invocation) || (statement.insert().isPresent() && isReplaced(invocation))) {
      return Optional.of(Write.Kind.ROW);
    } else if (keyed || (statement.insert().isPresent() && DuplicateKeys.areCaught(invocation))) {
      return Optional.of(Write.Kind.UNIQUE_ROW);
    }
    boolean onlyAccumulates =
        (repetition == Repetition.ADDS_ANOTHER_EFFECT && shape.updatesOneColumn())
            || (!shape.updatedColumns().isEmpty() && marks(invocation).isEmpty());
    return onlyAccumulates ? Optional.empty() : Optional.of(Write.Kind.ROW);
  }

  private String table() {
    String table = statement.table().orElse("");
    return Words.afterLastDot(table);
  }

  private InsertedKey key(Invocation call) {
    return new InsertedKey(statement, shape, draft, call);
  }

  /** Returns whether the schema shows that no unique key stops the statement's insert. */
  private boolean lacksKey(Invocation invocation) {
    List<String> columns = key(invocation).columns();
    return key(invocation).isNew()
        || (!columns.isEmpty()
            && invocation.engine().semantics(TableKeys.class).stream()
                .anyMatch(keys -> keys.lacksKey(table(), columns)));
  }

  private boolean hasKey(Invocation call) {
    return statement.insert().stream()
        .anyMatch(insert ->
            call.engine().semantics(TableKeys.class).stream()
                .anyMatch(keys -> keys.hasKey(table(), insert.columns())));
  }

  /** Beside a Kafka transaction, stored offsets only count if some code resumes from them. */
  private boolean holdsPositions(Invocation call) {
    return IdempotencyNames.holdsPositions(table())
        && (!KafkaTransactions.surround(call) || call.frame().type().project().mentions("seek"));
  }

  private WriteDescription inserted(Statement.Insert insert, Invocation call) {
    if (hasKey(call) || holdsPositions(call)) {
      return WriteDescription.of(WriteOperation.INSERT).under(WriteDescription.Key.stable());
    }
    boolean storesKey =
        IntStream.range(0, insert.columns().size())
            .filter(index -> IdempotencyNames.isExplicitKeyHeader(insert.columns().get(index)))
            .anyMatch(index -> !key(call).originsOf(insert.columns().get(index)).changesOnRetry());
    return WriteDescription.of(WriteOperation.INSERT)
        .basedOn(storesKey ? Basis.SEEMS_REPEATABLE : Basis.UNKNOWN_SCHEMA);
  }

  /** An update or upsert in which nothing is seen to accumulate mostly sets values. */
  private WriteDescription notUnderstood() {
    if (shape.changesNoRows()) {
      return WriteDescription.unknown(Basis.CODE);
    }
    return WriteDescription.unknown(
        shape.updates() && !shape.calculates()
            ? Basis.SEEMS_REPEATABLE
            : shape.updates()
                    || shape.inserts()
                    || shape
                        .procedure()
                        .map(OperationName::of)
                        .filter(OperationName::namesAct)
                        .isPresent()
                ? Basis.UNKNOWN_CONTENT
                : Basis.UNKNOWN_EFFECT);
  }

  private WriteDescription operation(Invocation invocation) {
    boolean insert = statement.insert().isPresent() || draft.sql().isEmpty();
    Optional<String> random = key(invocation).generator();
    if (insert && draft.has(Draft.Mark.GENERATED_KEY)) {
      return WriteDescription.of(
          WriteOperation.INSERT,
          "a retry inserts a second row because the database generates its key");
    } else if (random.isPresent() && (insert || statement.operation() == WriteOperation.SET)) {
      return WriteDescription.of(insert ? WriteOperation.INSERT : WriteOperation.UPSERT)
          .under(rowKey(ValueOrigins.generatedBy(random.get())));
    } else if (statement.operation() != WriteOperation.ADD && lacksKey(invocation)) {
      return WriteDescription.of(
              WriteOperation.INSERT, "a retry inserts a second row because " + TableKeys.NO_KEY)
          .basedOn(Basis.SCHEMA_WITHOUT_KEY);
    }
    return statement.operation() == WriteOperation.UNKNOWN
        ? statement
            .insert()
            .map(plain -> inserted(plain, invocation))
            .orElseGet(this::notUnderstood)
        : statement.describe();
  }

  /** Returns the texts one of which {@code sql} is; unknown parts are holes. */
  private static List<String> texts(AbstractValue sql, State state) {
    Optional<Sequence> lines = state.object(sql, Sequence.class);
    if (lines.isPresent()) {
      return List.of(
          String.join(
              " ", lines.get().elements().stream().map(line -> text(line.asValue())).toList()));
    }
    Value value = sql.asValue();
    return value instanceof Value.OneOf oneOf
        ? oneOf.alternatives().stream().map(SqlWrite::text).toList()
        : List.of(text(value));
  }

  static String text(Value value) {
    if (value instanceof Value.Composite composite) {
      return String.join("", composite.parts().stream().map(SqlWrite::text).toList());
    }
    return value.text().orElse(String.valueOf(SqlClassifier.HOLE));
  }
}
