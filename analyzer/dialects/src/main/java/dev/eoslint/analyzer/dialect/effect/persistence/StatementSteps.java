package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.effect.call.CallObjects;
import dev.eoslint.analyzer.dialect.effect.call.CallOutcome;
import dev.eoslint.analyzer.dialect.effect.call.Draft;
import dev.eoslint.analyzer.dialect.effect.call.EffectReporter;
import dev.eoslint.analyzer.dialect.effect.call.PendingWrites;
import dev.eoslint.analyzer.dialect.effect.catalogue.RowStep;
import dev.eoslint.analyzer.dialect.effect.idempotency.WriteDescription;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Scalars;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import dev.eoslint.analyzer.engine.state.Sequences;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.EffectKind;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The steps of a call that prepare or execute a statement, or end a database transaction. */
public record StatementSteps(
    Invocation invocation,
    CallObjects objects,
    Draft draft,
    CallOutcome outcome,
    EffectReporter reporter) {

  private static final String CONNECTION = "java.sql.Connection";

  /** Their function sets the parameters of the statement, in a batch for each row. */
  private static final Set<String> TAKE_SETTER = Set.of("update", "batchUpdate");

  public void execute(RowStep step) {
    switch (step.kind()) {
      case SQL ->
          objects
              .argument(step, 0)
              .or(() ->
                  Optional.of(step.text())
                      .filter(text -> !text.isEmpty())
                      .map(CallObjects::constant))
              .ifPresent(this::sql);
      case TABLE -> objects.argument(step, 0).ifPresent(this::insertInto);
      case CHAIN -> JooqStatements.add(invocation, draft);
      case GENERATED -> draft.mark(Draft.Mark.GENERATED_KEY);
      case KEYS ->
          objects
              .argument(step, 0)
              .filter(this::tellsGeneratedKey)
              .ifPresent(key -> draft.mark(Draft.Mark.GENERATED_KEY));
      case PARAMETER -> parameter(step);
      case PARAMETERS -> {
        parameters(step);
        new RowMaps(invocation).complete(draft);
      }
      case EXECUTES -> executeStatement();
      case QUERIES -> {
        draft.mark(Draft.Mark.QUERY);
        executeStatement();
      }
      case COMMITS -> reporter.commits(EffectReporter.callOf(invocation), invocation);
      case ROLLS_BACK -> rollBack();
      case TRANSACTION -> inTransaction(step);
      default -> throw new IllegalStateException("No step of a statement: " + step.kind());
    }
  }

  /** A rollback after a failure says nothing of the runs in which the writes succeed. */
  private void rollBack() {
    List<Effect> writes = PendingWrites.take(invocation.state());
    if (invocation.method().equals("rollback") && !invocation.frame().handlesException()) {
      writes.forEach(write -> reporter.settle(write.site()));
    }
  }

  private void sql(AbstractValue argument) {
    boolean prepares = objects.isClosure(argument);
    AbstractValue value = prepares ? objects.runOnNew(argument, CONNECTION) : argument;
    Optional<Draft> prepared = objects.draftOf(value);
    if (prepared.isPresent()) {
      draft.add(prepared.get());
    } else if (!prepares) {
      draft.sql(value);
    }
  }

  private void insertInto(AbstractValue table) {
    draft.sql(
        Scalars.concatenation(
            List.of(
                CallObjects.constant("INSERT INTO "), table, CallObjects.constant(" VALUES (?)"))));
  }

  /** A list of column names or the constant of JDBC. */
  private boolean tellsGeneratedKey(AbstractValue keys) {
    return keys.text().filter("RETURN_GENERATED_KEYS"::equals).isPresent()
        || objects.elementsOf(keys).isPresent();
  }

  private void parameter(RowStep step) {
    if (step.operands().size() == 1) {
      objects.argument(step, 0).ifPresent(draft::nextParameter);
      return;
    }
    objects
        .argument(step, 0)
        .ifPresent(
            place -> objects.argument(step, 1).ifPresent(value -> draft.parameter(place, value)));
  }

  private void parameters(RowStep step) {
    if (step.operands().isEmpty()) {
      return;
    }
    List<AbstractValue> all = invocation.arguments();
    int first = Math.min(step.operands().get(0).index(), all.size());
    List<AbstractValue> rest = all.subList(first, all.size());
    if (rest.isEmpty()) {
      return;
    }
    Optional<ConfigMap> map = objects.mapOf(rest.get(0));
    Optional<Draft> source = objects.draftOf(rest.get(0));
    Optional<Sequence> list = invocation.state().object(rest.get(0), Sequence.class);
    AbstractValue last = rest.get(rest.size() - 1);
    Optional<MethodSymbol> setter =
        invocation.state().object(last, HeapObject.Instance.class).stream()
            .flatMap(object ->
                object.type().declaredMethods(method -> method.name().equals("setValues")))
            .findFirst();
    if (setter.isPresent()) {
      AbstractValue prepared = objects.emptyObject("java.sql.PreparedStatement");
      invocation
          .engine()
          .invoke(
              setter.get(),
              last,
              Stream.of(prepared, AbstractValue.opaque())
                  .limit(setter.get().declaration().parameters().size())
                  .toList(),
              invocation.state(),
              invocation.frame(),
              invocation.site());
      objects.draftOf(prepared).ifPresent(draft::add);
    } else if (objects.isClosure(last) && TAKE_SETTER.contains(invocation.method())) {
      AbstractValue prepared = objects.emptyObject("java.sql.PreparedStatement");
      objects.run(
          last,
          List.of(prepared, Sequences.element(rest.get(0), invocation.state())),
          Engine.Timing.IN_PLACE);
      objects.draftOf(prepared).ifPresent(draft::add);
    } else if (map.isPresent()) {
      map.get()
          .entries()
          .forEach((name, entry) -> draft.parameter(CallObjects.constant(name), entry.value()));
    } else if (source.isPresent()) {
      draft.add(source.get());
    } else if (list.isPresent() && !list.get().fixed()) {
      // A list that the code fills keeps equal values once, so only the first position is certain.
      draft.parameters(list.get().elements().stream().limit(1).toList());
      draft.parameter(CallObjects.constant("in any position"), rest.get(0));
    } else {
      draft.parameters(objects.elementsOf(rest.get(0)).orElse(rest));
    }
  }

  private void executeStatement() {
    if (draft.sql().isEmpty() && !draft.has(Draft.Mark.GENERATED_KEY)) {
      if (objects.isGivenClosure()) {
        return;
      }
      draft.sql(AbstractValue.opaque());
    }
    if (invocation.arguments().stream().anyMatch(objects::isKeyHolder)) {
      draft.mark(Draft.Mark.GENERATED_KEY);
    }
    SqlWrite sql = TypedStatements.of(draft, invocation);
    EffectKind kind = outcome.kind().orElse(EffectKind.SQL);
    WriteDescription write =
        kind == EffectKind.NOSQL
            ? new CqlWrite(sql, invocation).describe()
            : sql.describe(invocation);
    outcome.report(kind, write);
    outcome.returns(
        sql.access(kind.domain(), outcome.call(), outcome.result(), reporter, invocation));
    if (outcome.waitsAsCheck()) {
      // The answer replaces the publisher that would have carried the effect to its subscriber.
      reporter.happens(kind, outcome.call(), write, invocation);
    }
  }

  private void inTransaction(RowStep step) {
    PendingWrites.take(invocation.state());
    Optional<AbstractValue> code = objects.argument(step, 0).filter(objects::isClosure);
    if (code.isPresent()) {
      AbstractValue given =
          step.text().isEmpty() ? AbstractValue.opaque() : objects.emptyObject(step.text());
      outcome.returns(objects.runInTransaction(code.get(), given));
    }
    reporter.commits(EffectReporter.callOf(invocation), invocation);
  }
}
