package dev.eoslint.analyzer.dialect.reactor;

import dev.eoslint.analyzer.dialect.reactor.Path.Place;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Waits until a publisher has ended, and keeps what its elements can be. */
final class Gathering implements Downstream {

  private final List<AbstractValue> elements = new ArrayList<>();
  private Place place = Place.HERE;
  private Optional<ElementContext> context = Optional.empty();

  @Override
  public void next(AbstractValue element, Path path) {
    elements.add(element);
    note(path);
  }

  @Override
  public void empty(Path path) {
    note(path);
  }

  /** Returns a downstream that also tells this gathering where the signals come from. */
  Downstream watching(Downstream downstream) {
    return downstream.through(path -> {
      note(path);
      return path;
    });
  }

  private void note(Path path) {
    // Of several ways, the one that changes threads decides on the order.
    // The replacement for a failed source has no context, and must not hide that of its elements.
    if ((context.filter(ElementContext::asynchronous).isEmpty() && path.context().isPresent())
        || path.context().filter(ElementContext::asynchronous).isPresent()) {
      context = path.context();
    }
    place = path.place().compareTo(place) > 0 ? path.place() : place;
  }

  /** Returns what an element can be; {@code null} when there was none. */
  AbstractValue element() {
    return elements.isEmpty() ? new AbstractValue.Null() : AbstractValue.join(elements);
  }

  /** Returns {@code before} where the publisher has ended. */
  Path after(Path before) {
    return before.at(place).withContext(contextAfter(before));
  }

  /** What follows the end of a source belongs to none of its elements. */
  Optional<ElementContext> contextAfter(Path before) {
    return before
        .context()
        .map(outer -> context.map(inner -> inner.leaving(outer, true)).orElse(outer))
        .or(() -> context.filter(inner -> inner.observer().isEmpty()));
  }

  /** Returns {@code before} where the elements go on one by one. */
  Path passing(Path before) {
    return before.at(place).withContext(context.or(before::context));
  }
}
