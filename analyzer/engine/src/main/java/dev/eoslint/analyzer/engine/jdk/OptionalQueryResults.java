package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.AbstractValue.Opaque;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.QueryDecisions;
import dev.eoslint.analyzer.engine.spi.Engine.Timing;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.state.Witnesses;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Optional;

/**
 * Models an {@code Optional} or {@code Boolean} that is the result of a yes-or-no query, such as a
 * duplicate check. {@code repository.findById(id).ifPresent(action)}, {@code orElseGet} and their
 * relatives are recorded as branches on that result, just as an {@code if} is.
 */
final class OptionalQueryResults implements LibrarySemantics {

  private static final String OPTIONAL = "java.util.Optional";

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    AbstractValue receiver = invocation.receiver().orElse(null);
    if (receiver instanceof Opaque optional && isAnswer(optional, invocation)) {
      return onOptional(optional, invocation);
    } else if (receiver != null
        && invocation.method().equals("equals")
        && (receiver.isKnown(true) || receiver.isKnown(false))) {
      return invocation
          .argument(0)
          .filter(answer -> answer.reply().isPresent())
          .map(answer -> answer.saying(receiver.isKnown(false)));
    }
    return Optional.empty();
  }

  private static boolean isAnswer(Opaque optional, Invocation invocation) {
    return optional.reply().isPresent()
        || (invocation.isOn(OPTIONAL)
            && !QueryDecisions.questions(optional, invocation.state()).isEmpty());
  }

  private static Optional<AbstractValue> onOptional(Opaque optional, Invocation invocation) {
    Optional<AbstractValue> function = invocation.argument(0);
    // Streams have methods of the same names.
    Optional<AbstractValue> operator = invocation.isOn(OPTIONAL) ? function : Optional.empty();
    return switch (invocation.method()) {
      case "orElseThrow" -> {
        function.ifPresent(supplier -> runIfEmpty(optional, supplier, invocation));
        QueryDecisions.note(invocation.site(), optional, true, invocation.state());
        yield Optional.of(OptionalSemantics.content(optional));
      }
      case "orElseGet" ->
          function.map(supplier ->
              AbstractValue.join(
                  OptionalSemantics.content(optional),
                  branch(optional, false, supplier, invocation)));
      case "ifPresent" -> function.map(action -> branch(optional, true, action, invocation));
      case "ifPresentOrElse" -> {
        function.ifPresent(action -> branch(optional, true, action, invocation));
        yield invocation.argument(1).map(action -> branch(optional, false, action, invocation));
      }
      case "map" -> operator.map(mapper -> mapped(optional, mapper, invocation));
      case "filter" ->
          operator.map(test ->
              new Opaque(optional.type(), optional.sources())
                  .withSources(branch(optional, true, test, invocation).sources()));
      default -> Optional.empty();
    };
  }

  /** Runs the supplier of an exception on a path of its own, which ends with the throw. */
  private static void runIfEmpty(Opaque optional, AbstractValue supplier, Invocation invocation) {
    State empty = Witnesses.forkUndecided(invocation.state());
    QueryDecisions.note(invocation.site(), optional, false, empty);
    invocation
        .engine()
        .run(
            supplier,
            List.of(),
            empty,
            invocation.frame().inScope(new Frame.PerhapsRun()),
            Timing.IN_PLACE);
  }

  private static AbstractValue mapped(
      Opaque optional, AbstractValue mapper, Invocation invocation) {
    AbstractValue result = branch(optional, true, mapper, invocation);
    Optional<JavaType> type =
        invocation
            .state()
            .object(result, Instance.class)
            .map(instance -> JavaType.of(instance.type()))
            .or(result::typeIfOpaque);
    return new Opaque(
            Optional.of(JavaType.library(OPTIONAL).withArguments(type.stream().toList())),
            optional.sources(),
            optional.reply())
        .withSources(result.sources());
  }

  private static AbstractValue branch(
      Opaque optional, boolean present, AbstractValue closure, Invocation invocation) {
    State state = invocation.state();
    State taken = Witnesses.forkUndecided(state);
    QueryDecisions.note(invocation.site(), optional, present, taken);
    QueryDecisions.note(invocation.site(), optional, !present, state);
    AbstractValue result =
        invocation
            .engine()
            .run(
                closure,
                present ? List.of(OptionalSemantics.content(optional)) : List.of(),
                taken,
                invocation.frame().inScope(new Frame.PerhapsRun()),
                Timing.IN_PLACE);
    if (taken.isReachable()) {
      state.joinWith(taken);
    }
    return result;
  }
}
