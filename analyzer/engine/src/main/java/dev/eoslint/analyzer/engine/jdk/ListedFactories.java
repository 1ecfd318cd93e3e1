package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.ScalarType;
import dev.eoslint.analyzer.engine.domain.Scalars;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.Escapes;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import dev.eoslint.analyzer.engine.state.Listing;
import dev.eoslint.analyzer.engine.state.Listing.Item;
import dev.eoslint.analyzer.engine.state.Listing.Presence;
import dev.eoslint.analyzer.engine.state.Sequences;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Models the constructors and static methods whose resulting collection or stream has known
 * elements (a {@link Listing}), such as {@code Stream.concat(a, b)}, {@code IntStream.range(0, 3)}
 * and the copy of a known list.
 */
final class ListedFactories {
  private static final String STREAM = "java.util.stream.Stream.";
  private static final String NUMBERS = "java.util.stream.IntStream.";

  private ListedFactories() {}

  static Optional<AbstractValue> call(Invocation call) {
    String called = call.typeName() + "." + call.method();
    AbstractValue first = call.argumentOrOpaque(0);
    Optional<Sequence> made =
        switch (called) {
          case STREAM + "concat" -> concat(first, call.argumentOrOpaque(1), call);
          case STREAM + "empty" -> Optional.of(Sequence.ofJust(List.of()));
          case NUMBERS + "range", NUMBERS + "rangeClosed" -> range(call);
          case "java.util.Collections.list", "java.util.List.copyOf" ->
              copy(first, call).map(Listing::asSequence);
          case "java.util.Set.copyOf" -> set(first, call);
          default -> constructed(first, call);
        };
    return made.map(call.state()::reference);
  }

  private static Optional<Sequence> constructed(AbstractValue source, Invocation call) {
    if (!call.method().equals("<init>")
        || !LibraryName.MODELED_COLLECTION_CLASS.matches(call.typeName())) {
      return Optional.empty();
    }
    return call.typeName().endsWith("Set")
        ? set(source, call)
        : copy(source, call).map(Listing::asSequence);
  }

  /** The copy of a list that its shape describes has that shape too. */
  private static Optional<Listing> copy(AbstractValue source, Invocation call) {
    return ListedElements.listing(source, call)
        .filter(
            any -> call.state().object(source, Sequence.class).filter(Sequence::isExact).isEmpty());
  }

  private static Optional<Sequence> set(AbstractValue source, Invocation call) {
    return ListedElements.listing(source, call)
        .flatMap(Listing::distinct)
        .map(listing -> listing.unordered().asSequence());
  }

  private static Optional<Sequence> concat(
      AbstractValue first, AbstractValue second, Invocation call) {
    return Stream.of(first, second)
            .anyMatch(stream -> ListedElements.listing(stream, call).isPresent())
        ? Optional.of(orUnknown(first, call).followedBy(orUnknown(second, call)).asSequence())
        : Optional.empty();
  }

  /** Returns the listing of {@code stream}, or else one element that stands for all of it. */
  static Listing orUnknown(AbstractValue stream, Invocation call) {
    return ListedElements.listing(stream, call)
        .orElseGet(() -> {
          AbstractValue any = Sequences.element(stream, call.state());
          Escapes.share(any, call.state());
          return new Listing(List.of(new Item(any, Presence.ANY_NUMBER, 0)));
        });
  }

  private static Optional<Sequence> range(Invocation call) {
    List<Long> ends =
        call.arguments().stream()
            .filter(end -> ScalarType.of(end) != ScalarType.CHAR)
            .flatMap(end -> end.text().filter(Scalars::isNumber).stream())
            .map(Long::valueOf)
            .toList();
    if (ends.size() != 2 || ends.get(1) - ends.get(0) > Sequences.MOST_ENTRIES) {
      return Optional.empty();
    }
    long after = ends.get(1) + (call.method().equals("range") ? 0 : 1);
    List<AbstractValue> numbers =
        Stream.iterate(ends.get(0), number -> number < after, number -> number + 1)
            .map(number ->
                Scalars.ofType(AbstractValue.known(number.toString(), call.site()), "int"))
            .toList();
    return Optional.of(Listing.ordered(numbers).behind(Optional.empty()));
  }
}
