package dev.eoslint.analyzer.engine.state;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.ScalarType;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The explicit list of the elements of an abstract collection or stream, so that the interpreter
 * can iterate over them one by one. Each element says whether it is present certainly or on some
 * paths only, or stands for an unknown rest.
 *
 * @param map the id of the map whose keys, values or entries these are, if they are a view of one
 */
public record Listing(List<Item> items, Optional<Integer> map) {
  /** More elements than these are not listed. */
  public static final int MOST = 256;

  /** How often an element is there. */
  public enum Presence {
    ONCE,
    /** Once on some paths, as an entry that was put under a condition. */
    PERHAPS,
    /** It stands for all that are not known. */
    ANY_NUMBER;

    /** Returns the presence of what comes of an element that has both. */
    public Presence and(Presence other) {
      return compareTo(other) >= 0 ? this : other;
    }
  }

  /**
   * An element.
   *
   * @param rank its place; elements of one rank, as those of a hash set, come in any order
   * @param key the name of its entry, in the view of a map
   */
  public record Item(AbstractValue value, Presence presence, int rank, Optional<String> key) {
    public Item(AbstractValue value, Presence presence, int rank) {
      this(value, presence, rank, Optional.empty());
    }

    /** Returns another element in its place. */
    public Item with(AbstractValue other) {
      return new Item(other, presence, rank);
    }
  }

  public Listing {
    items = List.copyOf(items);
  }

  /** Creates a listing that is no view. */
  public Listing(List<Item> items) {
    this(items, Optional.empty());
  }

  /** Returns the listing of just these elements, in this order. */
  public static Listing ordered(List<AbstractValue> elements) {
    return new Listing(
        IntStream.range(0, elements.size())
            .mapToObj(index -> new Item(elements.get(index), Presence.ONCE, index))
            .toList());
  }

  /** Returns the listing of {@code collection}, if it is known and holds no client. */
  public static Optional<Listing> of(AbstractValue collection, State state) {
    return state
        .object(collection, Sequence.class)
        .flatMap(sequence -> sequence.listing().or(() -> ofShape(sequence)))
        .filter(listing -> listing.items.size() <= MOST)
        .filter(listing ->
            listing.values().stream().noneMatch(each -> Sources.holdsClient(each, state)));
  }

  /**
   * Returns the listing of {@code collection} for code that iterates over it. In watched code (in a
   * transaction or the processing of records), a batch of records and a list that is still empty
   * are not listed, so that their loops are approximated.
   */
  public static Optional<Listing> toRunOver(
      AbstractValue collection, State state, boolean watched) {
    return of(collection, state)
        .filter(listing -> !watched || listing.isOfSettings(collection, state));
  }

  private boolean isOfSettings(AbstractValue collection, State state) {
    boolean mayGrow =
        state.objects(collection, Sequence.class).stream()
            .anyMatch(sequence -> sequence.shape() == Sequence.Shape.LIST);
    return !(items.isEmpty() && mayGrow) && !isOpen() && Sources.ofAll(values(), state).isEmpty();
  }

  private static Optional<Listing> ofShape(Sequence sequence) {
    if (!sequence.complete() || sequence.shape() == Sequence.Shape.LOOSE) {
      return Optional.empty();
    }
    Listing listing = ordered(sequence.elements());
    return Optional.of(sequence.isExact() ? listing : listing.unordered());
  }

  public List<AbstractValue> values() {
    return items.stream().map(Item::value).toList();
  }

  /** Returns the elements, if each is there once. */
  public Optional<List<AbstractValue>> certain() {
    return items.stream().allMatch(item -> item.presence == Presence.ONCE)
        ? Optional.of(values())
        : Optional.empty();
  }

  /** Returns the elements, if each is there once and in a known place. */
  public Optional<List<AbstractValue>> inOrder() {
    return isOrdered() ? certain() : Optional.empty();
  }

  public boolean isOrdered() {
    return items.stream().map(Item::rank).distinct().count() == items.size();
  }

  /** Returns whether it also holds elements that are not known. */
  public boolean isOpen() {
    return items.stream().anyMatch(item -> item.presence == Presence.ANY_NUMBER);
  }

  public Listing unordered() {
    return new Listing(items.stream().map(item -> new Item(item.value, item.presence, 0)).toList());
  }

  /** Returns the same elements in the opposite order, as far as their ranks allow. */
  public Listing inOtherOrder() {
    List<Item> reversed = new ArrayList<>(items);
    Collections.reverse(reversed);
    reversed.sort(Comparator.comparingInt(Item::rank));
    return new Listing(reversed, map);
  }

  public Listing followedBy(Listing other) {
    int next = items.stream().mapToInt(Item::rank).max().orElse(-1) + 1;
    return new Listing(
        Stream.concat(
                items.stream(),
                other.items.stream()
                    .map(item -> new Item(item.value, item.presence, next + item.rank)))
            .toList());
  }

  /** Returns it without repeated elements, if it is known which are equal. */
  public Optional<Listing> distinct() {
    if (map.isPresent() && items.stream().allMatch(item -> item.value.text().equals(item.key))) {
      return Optional.of(new Listing(items));
    }
    Map<String, Item> first = new LinkedHashMap<>();
    for (Item item : items) {
      Optional<String> text =
          item.value.text().filter(any -> !ScalarType.of(item.value).isNumeric());
      if (text.isEmpty() || item.presence != Presence.ONCE) {
        return Optional.empty();
      }
      first.putIfAbsent(text.get(), item);
    }
    return Optional.of(new Listing(List.copyOf(first.values())));
  }

  /** Returns a new collection of these elements. */
  public Sequence asSequence() {
    return new Sequence(
        values(),
        !isOpen(),
        Optional.empty(),
        Sequence.Shape.LOOSE,
        Optional.of(new Listing(items)));
  }

  /**
   * Returns a collection that only has these elements for code that runs over all of them. To other
   * code they are unknown values of {@code elementType}.
   */
  public Sequence behind(Optional<JavaType> elementType) {
    return new Sequence(List.of(), false, elementType, Sequence.Shape.LOOSE, Optional.of(this));
  }

  Listing withValues(UnaryOperator<AbstractValue> change) {
    return new Listing(items.stream().map(item -> item.with(change.apply(item.value))).toList());
  }
}
