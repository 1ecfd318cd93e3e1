package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.domain.Selection;
import dev.eoslint.analyzer.engine.query.QueryDecisions;
import dev.eoslint.analyzer.engine.spi.Engine.Timing;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import dev.eoslint.analyzer.engine.state.Sequences;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.FilteredElements;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * Models {@code Stream.filter} with a predicate that depends on a yes-or-no query, as in {@code
 * filter(order -> !repository.existsById(order.id()))}. It labels the elements that pass, so that
 * later work on them is known to be guarded by that check. Of a stream of beans, it keeps those
 * that can pass.
 */
final class StreamFilters {

  private static final JavaType LABEL = JavaType.library("filtered element");

  private static final String PREDICATE = "java.util.function.Predicate";

  private StreamFilters() {}

  /** Returns the result of {@code Predicate.not}, if that is what is called. */
  static Optional<AbstractValue> negation(Invocation invocation) {
    return invocation
        .argument(0)
        .filter(test -> invocation.calls(PREDICATE, "not"))
        .flatMap(test ->
            ComposedFunctions.compose(
                test, "negate", List.of(), invocation.site(), invocation.state()));
  }

  private static AbstractValue test(AbstractValue element, Frame round, Invocation filter) {
    AbstractValue predicate = filter.arguments().get(0);
    return filter.engine().run(predicate, List.of(element), filter.state(), round, Timing.MAYBE);
  }

  /** Returns {@code stream} after a filter, whose predicate runs in {@code round}. */
  static AbstractValue filtered(AbstractValue stream, Frame round, Invocation filter) {
    State state = filter.state();
    AbstractValue element = Sequences.element(stream, state);
    AbstractValue answer = test(element, round, filter);
    AbstractValue passes = answer.saying(false);
    Set<Integer> questions = QueryDecisions.questions(passes, state);
    // A filter on the rows of a query does not decide on anything but the rows themselves.
    questions.removeAll(Sources.of(stream, state));
    if (questions.isEmpty()) {
      return chosen(stream, element, answer, round, filter);
    }
    int label = state.allocate(new LibraryObject(LABEL, Optional.of(filter.site()), Map.of()));
    state.setStatus(
        label,
        new FilteredElements(
            filter.site(), questions, passes.reply().map(reply -> !reply.negated())));

    for (int id : element.references()) {
      state
          .object(id, Instance.class)
          .ifPresent(instance -> state.update(id, labelled(instance, label)));
    }
    return state.reference(
        new Sequence(List.of(element.withSources(Set.of(label))), false, Optional.empty()));
  }

  /** Returns {@code stream} with the note that a test has selected among its strategies. */
  private static AbstractValue tested(
      AbstractValue stream, AbstractValue passes, Invocation filter) {
    State state = filter.state();
    AbstractValue element = Sequences.element(stream, state);
    if (!Sequences.isStrategy(element, state) || passes.isKnown(true)) {
      return stream;
    }
    Selection selection =
        element.selection().tested(true, !passes.sources().isEmpty() || capturesRecord(filter));
    return state
        .object(stream, Sequence.class)
        .<AbstractValue>map(known ->
            state.reference(
                new Sequence(List.of(element.selected(selection)), false, known.elementType())))
        .orElseGet(() -> stream.selected(selection));
  }

  /** Returns whether the predicate names a variable with data of the record. */
  private static boolean capturesRecord(Invocation filter) {
    return filter.state().objects(filter.argumentOrOpaque(0), HeapObject.Closure.class).stream()
        .flatMap(Sources::named)
        .anyMatch(value -> !value.sources().isEmpty());
  }

  /**
   * Returns the stream of the beans that can pass. A parallel stream has to stay what it is.
   *
   * @param answer what the predicate says of any element
   */
  private static AbstractValue chosen(
      AbstractValue stream,
      AbstractValue element,
      AbstractValue answer,
      Frame round,
      Invocation filter) {
    State state = filter.state();
    List<AbstractValue> answers = new ArrayList<>();
    BiPredicate<AbstractValue, State> mayPass =
        (passes, aside) -> {
          answers.add(passes);
          return !passes.isKnown(false);
        };
    Optional<AbstractValue> left =
        state.object(stream, LibraryObject.class).isPresent()
            ? Optional.empty()
            : filter
                .engine()
                .narrowed(element, filter.argumentOrOpaque(0), mayPass, state, round)
                .map(beans ->
                    state.reference(new Sequence(List.of(beans), false, element.typeIfOpaque())));
    return left.filter(any -> answers.stream().allMatch(AbstractValue::isDecided))
        .orElseGet(() -> tested(left.orElse(stream), answer, filter));
  }

  private static Instance labelled(Instance instance, int label) {
    Map<String, AbstractValue> fields = new LinkedHashMap<>(instance.fields());
    fields.replaceAll((name, value) -> value.withSources(Set.of(label)));
    return new Instance(instance.type(), fields, instance.creation());
  }
}
