package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Engine.Timing;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.Listing;
import dev.eoslint.analyzer.engine.state.Listing.Presence;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Optional;

/**
 * Computes the result of {@code collect} and {@code reduce}, element by element, for a stream whose
 * elements are all known (a {@link Listing}).
 */
final class ListedResults {
  private ListedResults() {}

  static Optional<AbstractValue> of(Listing listing, Invocation call) {
    if (call.method().equals("reduce")) {
      return call.arguments().size() < 2
          ? Optional.empty()
          : listing.inOrder().filter(all -> !all.isEmpty()).map(all -> reduced(all, call));
    } else if (call.arguments().size() == 3) {
      AbstractValue target = call.run(call.argumentOrOpaque(0), List.of(), Timing.IN_PLACE);
      return ListedElements.runOver(
              listing, call.argumentOrOpaque(1), each -> List.of(target, each), call)
          ? Optional.of(target)
          : Optional.empty();
    } else if (MapCollectors.isCollecting(call)) {
      return Optional.of(MapCollectors.collectEach(listing, call));
    }
    AbstractValue collector = call.argumentOrOpaque(0);
    Optional<JavaType> kind = collector.typeIfOpaque();
    if (kind.filter(CollectionFactories.KEEPS_ELEMENTS::equals).isPresent()) {
      return Optional.of(call.state().reference(listing.asSequence()));
    } else if (kind.filter(CollectionFactories.KEEPS_DISTINCT::equals).isPresent()) {
      return listing.distinct().map(set -> call.state().reference(set.unordered().asSequence()));
    }
    return listing
        .inOrder()
        .filter(all -> !all.isEmpty())
        .flatMap(all -> TextSemantics.collected(all, call));
  }

  private static AbstractValue reduced(List<AbstractValue> elements, Invocation call) {
    AbstractValue result = call.argumentOrOpaque(0);
    for (AbstractValue element : elements) {
      result =
          ListedElements.run(
              call.argumentOrOpaque(1), List.of(result, element), Presence.ONCE, call);
    }
    return result;
  }
}
