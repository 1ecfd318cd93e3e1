package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Scalars;
import dev.eoslint.analyzer.engine.query.QueryDecisions;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.Escapes;
import dev.eoslint.analyzer.engine.state.Listing;
import dev.eoslint.analyzer.engine.state.Listing.Item;
import dev.eoslint.analyzer.engine.state.Listing.Presence;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.state.StateComparison;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Applies intermediate stream operations such as {@code filter}, {@code map}, {@code distinct} and
 * {@code limit}, element by element, to a stream whose elements are all known (a {@link Listing}).
 */
final class ListedStages {
  private ListedStages() {}

  /** Returns the elements after {@code call}, if it is a stage and they are known. */
  static Optional<AbstractValue> after(Listing before, Invocation call) {
    String method = call.method();
    if (method.equals("filter") || method.equals("flatMap") || LibraryMethod.MAPS.has(method)) {
      return call.engine()
          .exactly(
              call.site(),
              call.state(),
              () -> applied(before, call).map(next -> streamOf(next, call)));
    }
    Optional<Long> count =
        call.argumentOrOpaque(0)
            .text()
            .filter(text -> Scalars.isNumber(text) && !text.startsWith("-"))
            .map(Long::valueOf);
    Optional<Listing> next =
        switch (method) {
          case "distinct" -> before.distinct();
          case "sorted" -> sorted(before, call);
          case "skip" ->
              count.flatMap(some ->
                  before.inOrder().map(all -> Listing.ordered(all.stream().skip(some).toList())));
          case "limit" ->
              count.flatMap(some ->
                  before.inOrder().map(all -> Listing.ordered(all.stream().limit(some).toList())));
          default -> Optional.empty();
        };
    return next.map(listing -> streamOf(listing, call));
  }

  private static AbstractValue streamOf(Listing listing, Invocation call) {
    return call.state().reference(listing.asSequence());
  }

  /** The order matters little among the entries of one map, but much among layers of settings. */
  private static Optional<Listing> sorted(Listing before, Invocation call) {
    boolean ofMap = before.items().stream().allMatch(item -> item.key().isPresent());
    return call.arguments().stream().noneMatch(call.state()::isCode) && ofMap
        ? Optional.of(before.unordered())
        : Optional.empty();
  }

  /**
   * A stream passes each element through all stages before it takes the next. Running one stage for
   * all elements does the same only if the stage changes nothing.
   */
  private static Optional<Listing> applied(Listing before, Invocation call) {
    AbstractValue function = call.argumentOrOpaque(0);
    Escapes.shareCaptured(function, call.state());
    State start = call.state().fork();
    ListedElements.probe(before, function, List::of, call);
    List<Item> items = new ArrayList<>();
    Listing flat = new Listing(List.of());
    for (Item item : before.items()) {
      AbstractValue result =
          ListedElements.run(function, List.of(item.value()), item.presence(), call);
      if (call.method().equals("flatMap")) {
        flat = flat.followedBy(inner(result, item.presence(), call));
      } else if (!call.method().equals("filter")) {
        items.add(item.with(result));
      } else if (!QueryDecisions.questions(result, call.state()).isEmpty()) {
        // The answer of a store has to label the elements that pass.
        return Optional.empty();
      } else if (!result.isKnown(false)) {
        Presence passing = result.isKnown(true) ? Presence.ONCE : Presence.PERHAPS;
        items.add(new Item(item.value(), item.presence().and(passing), item.rank(), item.key()));
      }
    }
    Listing after =
        call.method().equals("flatMap")
            ? (before.isOrdered() ? flat : flat.unordered())
            : new Listing(items);
    return Optional.of(after)
        .filter(any ->
            after.items().size() <= Listing.MOST
                && StateComparison.holds(start, start, call.state()));
  }

  private static Listing inner(AbstractValue stream, Presence outer, Invocation call) {
    return new Listing(
        ListedFactories.orUnknown(stream, call).items().stream()
            .map(item -> new Item(item.value(), item.presence().and(outer), item.rank()))
            .toList());
  }
}
