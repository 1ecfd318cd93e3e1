package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.effect.call.CopiedValues;
import dev.eoslint.analyzer.dialect.effect.guard.Check;
import dev.eoslint.analyzer.dialect.effect.guard.Computed;
import dev.eoslint.analyzer.dialect.effect.idempotency.IdempotencyNames;
import dev.eoslint.analyzer.dialect.effect.origin.Label;
import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.AbstractValue.Opaque;
import dev.eoslint.analyzer.engine.spi.FlowTracker;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.PathFact;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.Optional;
import java.util.Set;

/**
 * Follows the fields that matter to an SQL statement in objects that a library has made: an amount
 * in a mapped row, and an id that the code gives to the payload of a record.
 */
record PlainObjects(EntityMappings mappings) implements FlowTracker {

  /** A field that, on some path, was cleared or set to a value that is new in each attempt. */
  private record Replaced(AbstractValue owner, String field, AbstractValue value, Site site)
      implements PathFact {}

  /** Returns such a value of a field of {@code owner}. */
  static Optional<AbstractValue> replacement(AbstractValue owner, String field, State state) {
    return replaced(owner, field, state).map(Replaced::value);
  }

  private static Optional<Replaced> replaced(AbstractValue owner, String field, State state) {
    return state.allStatuses(Replaced.class).stream()
        .filter(each -> each.field.equals(field) && each.owner.equals(owner))
        .reduce((earlier, later) -> later);
  }

  @Override
  public Set<Integer> fieldRead(Opaque owner, String field, State state) {
    return replaced(owner, field, state)
        .flatMap(write ->
            ValueOrigins.of(write.value, state)
                .generator()
                .map(generator -> Label.GENERATED.at(write.site, generator, write.value, state)))
        .or(() ->
            amount(owner, field, state)
                .map(column -> Set.of(state.addFact(new Computed.Operand(column)))))
        .orElseGet(() -> isOfEntity(owner) ? Set.of() : CopiedValues.picked(owner, field, state));
  }

  /** Labels {@code row.get("due")}, as for the map that {@code queryForMap} returns. */
  @Override
  public AbstractValue unknownResult(Invocation call, AbstractValue result) {
    return call.argument(0)
        .filter(any -> call.method().startsWith("get"))
        .flatMap(AbstractValue::text)
        .flatMap(
            column -> call.receiver().map(row -> CopiedValues.picked(row, column, call.state())))
        .filter(label -> !label.isEmpty())
        .map(result::withSources)
        .orElse(result);
  }

  @Override
  public AbstractValue modelledResult(Invocation call, AbstractValue result) {
    return result instanceof Opaque ? unknownResult(call, result) : result;
  }

  private boolean isOfEntity(Opaque owner) {
    return owner.typeIfOpaque().flatMap(JavaType::symbol).filter(mappings::isEntity).isPresent();
  }

  @Override
  public void fieldWritten(Invocation assignment) {
    AbstractValue owner = assignment.receiver().orElseThrow();
    State state = assignment.state();
    AbstractValue value = assignment.argumentOrOpaque(0);
    if (value instanceof AbstractValue.Null || ValueOrigins.of(value, state).changesOnRetry()) {
      state.addFact(new Replaced(owner, assignment.method(), value, assignment.site()));
    }
    amount(owner, assignment.method(), state)
        .filter(it -> Computed.operandsOf(assignment.arguments(), state).anyMatch(it::equals))
        .filter(it -> !IdempotencyNames.isBookkeeping(assignment.method()))
        .ifPresent(column -> state.addFact(new Computed.Accumulated(column)));
  }

  /** Returns the column of a number in a mapped row. */
  private Optional<Check> amount(AbstractValue owner, String name, State state) {
    return owner
        .typeIfOpaque()
        .flatMap(JavaType::symbol)
        .filter(type -> !mappings.isEntity(type))
        .flatMap(type -> type.field(name))
        .filter(field -> LibraryName.NUMBER_TYPE.matches(field.declaration().type().simpleName()))
        .flatMap(field -> Computed.readsIn(owner, state).stream().reduce((a, last) -> last))
        .map(row -> row.ofColumn(name, Check.Kind.LOOKUP));
  }
}
