package dev.eoslint.analyzer.dialect.effect.guard;

import dev.eoslint.analyzer.dialect.effect.idempotency.IdempotencyNames;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.CallObserver;
import dev.eoslint.analyzer.engine.spi.FlowTracker;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.model.FailureDomain;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Recognizes a value that is read from a key, a URL or a field of a document, changed by some
 * amount, and written back.
 */
public record StoredReads() implements CallObserver, FlowTracker {
  @Override
  public List<FlowTracker> trackers() {
    return List.of(this);
  }

  /** Labels {@code document.getInteger("units")} as a read of that field. */
  @Override
  public AbstractValue unknownResult(Invocation call, AbstractValue result) {
    return call.argument(0)
        .filter(any -> call.method().startsWith("get"))
        .flatMap(AbstractValue::text)
        .flatMap(field ->
            Checks.among(result.sources(), call.state()).stream()
                .reduce((earlier, later) -> later)
                .filter(row -> !row.store().isRelational())
                .map(row -> row.ofColumn(field, Check.Kind.LOOKUP)))
        .map(column ->
            result.withSources(Set.of(call.state().addFact(new Computed.Operand(column)))))
        .orElse(result);
  }

  /**
   * Returns the place that these values address. Parts that are not known are taken to be equal.
   */
  public static Store placeOf(FailureDomain domain, List<AbstractValue> address) {
    return Store.of(
        domain,
        address.stream()
            .map(part -> part.asValue().display())
            .collect(Collectors.joining("/", "/", "")));
  }

  /** Labels what {@code call} has read from a place. */
  public static AbstractValue readFrom(Store place, AbstractValue result, Invocation call) {
    return result.withSources(
        Set.of(
            call.state()
                .addFact(
                    new Computed.Operand(
                        Check.of(Check.Kind.LOOKUP, call.method(), place, call)))));
  }

  /** Names the value that a write to a place has calculated from a read of it, if there is one. */
  public static Optional<String> writtenBack(
      Store place, List<AbstractValue> values, Invocation write) {
    State state = write.state();
    return Stream.concat(Computed.operandsOf(values, state), Computed.accumulated(state))
        .filter(read -> read.store().equals(place) && !isOfOtherKey(read, write))
        .findFirst()
        .map(any -> "the stored value");
  }

  /** As above, for the fields that a write to a document sets. */
  public static Optional<String> writtenBack(Map<String, AbstractValue> fields, Invocation write) {
    State state = write.state();
    return fields.entrySet().stream()
        .filter(field -> !IdempotencyNames.isBookkeeping(field.getKey()))
        .filter(field ->
            Computed.operandsOf(List.of(field.getValue()), state)
                .anyMatch(read ->
                    !read.store().isRelational()
                        && read.column().equals(Optional.of(field.getKey()))
                        && !isOfOtherKey(read, write)))
        .findFirst()
        .map(field -> "'" + field.getKey() + "'");
  }

  /** Unknown values cannot be compared, but within one method their names can. */
  private static boolean isOfOtherKey(Check read, Invocation write) {
    Set<String> asked = namesAt(read.site(), write.frame());
    return read.path().equals(write.frame().path())
        && !namesAt(write.site(), write.frame()).containsAll(asked);
  }

  /** Returns the variables and getters in the receiver and the first argument of a call. */
  private static Set<String> namesAt(Site call, Frame frame) {
    Stream<Expression> key =
        Syntax.argumentsAt(call, frame)
            .limit(1)
            .flatMap(first -> Syntax.partsOf(first).stream())
            .flatMap(part ->
                Syntax.initialiserOf(part, frame)
                    .map(Syntax::partsOf)
                    .orElse(List.of(part))
                    .stream());
    return Stream.concat(
            Syntax.receiverAt(call, frame).flatMap(Expression::variableName).stream(),
            key.flatMap(part ->
                part instanceof Expression.Call getter && getter.arguments().isEmpty()
                    ? Stream.of(getter.name())
                    : part.simpleName().stream()))
        .collect(Collectors.toSet());
  }
}
