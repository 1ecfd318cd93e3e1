package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.domain.Scalars;
import dev.eoslint.analyzer.engine.spi.Engine.Timing;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.Constants;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import dev.eoslint.analyzer.engine.state.Listing;
import dev.eoslint.analyzer.engine.state.Sequences;
import dev.eoslint.analyzer.engine.state.State;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Evaluates {@code contains}, {@code anyMatch}, {@code allMatch} and {@code noneMatch} on a
 * collection whose elements are all known, to a constant where possible.
 */
final class ElementTests {

  private ElementTests() {}

  /**
   * Returns the answer to a question, where all elements are known.
   *
   * @param round where a predicate runs for one element
   */
  static Optional<AbstractValue> answer(
      AbstractValue collection, Supplier<Frame> round, Invocation invocation) {
    List<AbstractValue> elements =
        invocation
            .receiverAs(Sequence.class)
            .flatMap(Sequence::listing)
            .flatMap(Listing::certain)
            .filter(any -> invocation.engine().isExact())
            .orElseGet(() -> Sequences.fixed(collection, invocation.state()));
    if (elements.isEmpty() || invocation.arguments().size() != 1) {
      return Optional.empty();
    }
    return switch (invocation.method()) {
      case "contains" ->
          contains(elements, invocation.argumentOrOpaque(0), invocation.state())
              .map(among -> truth(among, invocation));
      case "anyMatch" -> Optional.of(match(elements, true, true, round.get(), invocation));
      case "noneMatch" -> Optional.of(match(elements, true, false, round.get(), invocation));
      case "allMatch" -> Optional.of(match(elements, false, false, round.get(), invocation));
      default -> Optional.empty();
    };
  }

  /** Returns whether {@code value} is among {@code elements}, if that is known. */
  static Optional<Boolean> contains(
      List<AbstractValue> elements, AbstractValue value, State state) {
    List<Boolean> answers =
        elements.stream()
            .flatMap(element ->
                Scalars.equal(element, value)
                    .or(() -> Constants.areSameOfEnum(element, value, state))
                    .stream())
            .toList();
    return answers.size() == elements.size()
        ? Optional.of(answers.contains(true))
        : Optional.empty();
  }

  /**
   * Runs the predicate for one element after the other, until one decides.
   *
   * @param decisive what the predicate says of an element that decides
   * @param decided the answer then
   */
  private static AbstractValue match(
      List<AbstractValue> elements,
      boolean decisive,
      boolean decided,
      Frame round,
      Invocation invocation) {
    boolean open = false;
    for (AbstractValue element : elements) {
      AbstractValue result =
          invocation
              .engine()
              .run(
                  invocation.arguments().get(0),
                  List.of(element),
                  invocation.state(),
                  round,
                  open ? Timing.MAYBE : Timing.IN_PLACE);
      if (result.isKnown(decisive)) {
        return truth(decided, invocation);
      }
      open |= !result.isKnown(!decisive);
    }
    return open ? invocation.derivedResult() : truth(!decided, invocation);
  }

  private static AbstractValue truth(boolean value, Invocation invocation) {
    return AbstractValue.known(Boolean.toString(value), invocation.site());
  }
}
