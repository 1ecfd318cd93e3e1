package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.Escapes;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import dev.eoslint.analyzer.engine.state.Listing;
import dev.eoslint.analyzer.engine.state.Listing.Item;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Models {@code hasNext()}, {@code next()} and {@code remove()} on an iterator or enumeration over
 * the known keys, values or entries of a map, while a loop is unrolled element by element (an exact
 * run). The iterator's heap object lists the element that it returned last and those that are left.
 */
final class MapIterators implements LibrarySemantics {
  /** The rank of the element that was returned last. */
  private static final int TAKEN = -1;

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    return call.receiverAs(Sequence.class)
        .filter(cursor -> cursor.elements().isEmpty() && call.arguments().isEmpty())
        .flatMap(cursor -> cursor.listing().flatMap(listing -> onCursor(cursor, listing, call)));
  }

  private static Optional<AbstractValue> onCursor(
      Sequence cursor, Listing listing, Invocation call) {
    List<Item> left = listing.items().stream().filter(item -> item.rank() != TAKEN).toList();
    boolean exact = call.engine().isExact() && listing.certain().isPresent();
    return switch (call.method()) {
      case "iterator" -> Optional.of(call.state().reference(cursor));
      case "hasNext", "hasMoreElements" ->
          Optional.of(AbstractValue.known(Boolean.toString(!left.isEmpty()), call.site()))
              .filter(any -> exact);
      case "next", "nextElement" -> {
        if (!exact || left.isEmpty()) {
          call.receiver().ifPresent(lost -> Escapes.escape(lost, call.state()));
          yield Optional.empty();
        }
        List<Item> after = new ArrayList<>(left);
        Item next = left.get(0);
        after.set(0, new Item(next.value(), next.presence(), TAKEN, next.key()));
        Sequence moved = new Listing(after, listing.map()).behind(cursor.elementType());
        call.receivers().forEach(id -> call.state().update(id, moved));
        yield Optional.of(next.value());
      }
      case "remove" -> listing.map().flatMap(id -> remove(id, listing, call));
      default -> Optional.empty();
    };
  }

  private static Optional<AbstractValue> remove(int map, Listing listing, Invocation call) {
    Optional<String> key =
        listing.items().stream()
            .filter(item -> item.rank() == TAKEN)
            .findFirst()
            .flatMap(Item::key);
    key.ifPresent(
        last -> MapViews.remove(map, last, AbstractValue.known("true", call.site()), call));
    return key.map(any -> AbstractValue.opaque());
  }
}
