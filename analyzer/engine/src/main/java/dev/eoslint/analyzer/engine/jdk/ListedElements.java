package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Engine.Timing;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import dev.eoslint.analyzer.engine.state.Listing;
import dev.eoslint.analyzer.engine.state.Listing.Item;
import dev.eoslint.analyzer.engine.state.Listing.Presence;
import dev.eoslint.analyzer.engine.state.Sequences;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.state.StateComparison;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Models collections and streams whose elements are all known (a {@link Listing}). It runs the
 * lambda of {@code forEach} and the like once for each element, so that {@code
 * defaults.forEach(props::put)} gives exact settings. Calls that it cannot answer fall through to
 * the approximate {@link CollectionSemantics}.
 */
final class ListedElements implements LibrarySemantics {
  @Override
  public Optional<AbstractValue> call(Invocation call) {
    if (call.receiver().isEmpty()) {
      return ListedFactories.call(call);
    }
    return listing(call.receiver().get(), call).flatMap(listing -> onListing(listing, call));
  }

  static Optional<Listing> listing(AbstractValue collection, Invocation call) {
    return call.state()
        .object(collection, Sequence.class)
        .flatMap(any -> Listing.toRunOver(collection, call.state(), isWatched(call)));
  }

  private static boolean isWatched(Invocation call) {
    return call.engine().isWatched(call.state(), call.frame());
  }

  private static Optional<AbstractValue> onListing(Listing listing, Invocation call) {
    AbstractValue receiver = call.receiver().orElseThrow();
    AbstractValue first = call.argumentOrOpaque(0);
    State state = call.state();
    return switch (call.method()) {
      case "forEach", "forEachOrdered" -> forEach(listing, List::of, call);
      case "collect", "reduce" ->
          call.engine().exactly(call.site(), state, () -> ListedResults.of(listing, call));
      case "get" -> Sequences.at(receiver, first, state);
      case "size" ->
          Sequences.size(receiver, call.site(), state).filter(any -> call.engine().isExact());
      case "findFirst", "findAny" ->
          listing
              .inOrder()
              .filter(all -> all.size() == 1 || call.method().equals("findFirst"))
              .flatMap(all -> all.stream().findFirst())
              .map(element -> OptionalSemantics.wrapped(element, call));
      case "toList" ->
          Optional.of(listing)
              .filter(any -> call.receiverAs(Sequence.class).flatMap(Sequence::listing).isPresent())
              .map(all -> state.reference(all.asSequence()));
      case "toArray" -> listing.inOrder().map(all -> state.reference(Sequence.array(all)));
      case "addAll" -> addAll(listing, call);
      default -> ListedStages.after(listing, call);
    };
  }

  private static Optional<AbstractValue> addAll(Listing listing, Invocation call) {
    Optional<Listing> added =
        call.receiverAs(Sequence.class)
            .filter(list -> list.shape() == Sequence.Shape.LIST && call.arguments().size() == 1)
            .flatMap(list -> listing(call.argumentOrOpaque(0), call));
    added
        .map(listing::followedBy)
        .map(all ->
            all.inOrder()
                .map(each -> Sequence.array(each).as(Sequence.Shape.LIST))
                .orElseGet(all::asSequence))
        .ifPresent(all -> call.receivers().forEach(id -> call.state().update(id, all)));
    return added.map(any -> AbstractValue.opaque());
  }

  /**
   * Runs the argument of {@code call} for each element.
   *
   * @param arguments what it gets for an element
   */
  static Optional<AbstractValue> forEach(
      Listing listing, Function<AbstractValue, List<AbstractValue>> arguments, Invocation call) {
    AbstractValue action = call.argumentOrOpaque(0);
    return call.engine()
        .exactly(
            call.site(),
            call.state(),
            () ->
                runOver(listing, action, arguments, call)
                    ? Optional.of(AbstractValue.opaque())
                    : Optional.empty());
  }

  /** Returns false if the code is watched and the order of a set makes a difference. */
  static boolean runOver(
      Listing listing,
      AbstractValue action,
      Function<AbstractValue, List<AbstractValue>> arguments,
      Invocation call) {
    State start = call.state().fork();
    probe(listing, action, arguments, call);
    runInOrder(listing, action, arguments, call);
    if (listing.isOrdered() || !isWatched(call)) {
      return true;
    }
    Invocation other = call.with(start.fork());
    runInOrder(listing.inOtherOrder(), action, arguments, other);
    return call.state().isReachable() && StateComparison.holds(start, call.state(), other.state());
  }

  private static void runInOrder(
      Listing listing,
      AbstractValue action,
      Function<AbstractValue, List<AbstractValue>> arguments,
      Invocation call) {
    for (Item item : listing.items()) {
      call.state().discard(run(action, arguments.apply(item.value()), item.presence(), call));
    }
  }

  /** Unseen code may fill an empty collection, so a function that uses a client is not skipped. */
  static void probe(
      Listing listing,
      AbstractValue function,
      Function<AbstractValue, List<AbstractValue>> arguments,
      Invocation call) {
    if (listing.items().isEmpty()) {
      Invocation aside = call.with(call.state().fork());
      AbstractValue element = Sequences.element(call.receiver().orElseThrow(), aside.state());
      aside.state().discard(run(function, arguments.apply(element), Presence.ONCE, aside));
    }
  }

  /** Runs a function for an element that is there as {@code presence} says. */
  static AbstractValue run(
      AbstractValue function, List<AbstractValue> arguments, Presence presence, Invocation call) {
    if (!call.state().isReachable()) {
      return AbstractValue.opaque();
    } else if (function.typeIfOpaque().filter(MapCollectors.IDENTITY::equals).isPresent()) {
      return arguments.get(0);
    }
    Timing timing =
        switch (presence) {
          case ONCE -> Timing.IN_PLACE;
          case PERHAPS -> Timing.MAYBE;
          case ANY_NUMBER -> Timing.REPEATEDLY;
        };
    return call.engine()
        .run(function, arguments, call.state(), call.frame().inLoop(call.site()), timing);
  }
}
