package dev.eoslint.analyzer.engine.state;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.ScalarType;
import dev.eoslint.analyzer.engine.domain.Scalars;
import dev.eoslint.analyzer.engine.domain.Selection;
import dev.eoslint.analyzer.engine.state.HeapObject.Closure;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Static helpers that read abstract lists, sets, arrays and streams: the size, the element at an
 * index, or one value that stands for any element.
 */
public final class Sequences {

  /** Attribute of a queue: the clients that it holds, as one of them. */
  public static final String POOLED = "pooled";

  public static final String ENTRY = "java.util.Map.Entry";

  /** More entries of a map than these are not looked at one by one. */
  public static final int MOST_ENTRIES = 64;

  private static final String ELEMENT = "element";

  /** More elements than these are not looked at one by one. */
  private static final int MOST_FIXED = 24;

  private Sequences() {}

  /** Returns whether {@code type} is a collection, iterator or stream of the JDK. */
  public static boolean isCollection(JavaType type) {
    return type.arrayDepth() > 0 || LibraryName.SEQUENCE_TYPE.matches(type.name());
  }

  /**
   * Gives a new collection the element type of its variable. If that is a class of the project,
   * calls on unseen elements can be followed.
   */
  public static void declare(AbstractValue collection, Supplier<JavaType> type, State state) {
    state
        .object(collection, Sequence.class)
        .filter(made ->
            made.elements().isEmpty()
                && made.shape() == Sequence.Shape.LIST
                && made.elementType().isEmpty())
        .flatMap(made -> type.get().elementType())
        .filter(element -> element.symbol().isPresent())
        .ifPresent(element ->
            state.update(
                collection.references().get(0),
                new Sequence(List.of(), true, Optional.of(element))));
  }

  /**
   * Gives a collection without seen elements the element type of the variable that holds it. Other
   * code fills it, as when listeners register themselves.
   */
  public static void declareUnseen(
      AbstractValue collection, Supplier<Optional<JavaType>> type, State state) {
    state
        .object(collection, Sequence.class)
        .filter(held -> held.elements().isEmpty() && held.elementType().isEmpty())
        .ifPresent(held ->
            type.get()
                .flatMap(JavaType::elementType)
                .filter(element -> element.symbol().isPresent())
                .ifPresent(element ->
                    state.update(
                        collection.references().get(0),
                        new Sequence(
                            List.of(),
                            held.complete(),
                            Optional.of(element),
                            held.shape(),
                            held.listing()))));
  }

  /** Gives the view of a map the element type that the map's variable declares. */
  public static void declareView(
      AbstractValue view, Supplier<Optional<JavaType>> type, State state) {
    state
        .object(view, Sequence.class)
        .filter(made -> made.elements().isEmpty() && made.elementType().isEmpty())
        .flatMap(Sequence::listing)
        .ifPresent(listing ->
            state.update(
                view.references().get(0),
                listing.behind(type.get().flatMap(JavaType::elementType))));
  }

  /** Returns the element of an array or a list at {@code index}, if both are known. */
  public static Optional<AbstractValue> at(
      AbstractValue collection, AbstractValue index, State state) {
    return index
        .text()
        .filter(text -> Scalars.isNumber(text) && ScalarType.of(index) != ScalarType.CHAR)
        .map(Long::valueOf)
        .flatMap(place ->
            Listing.of(collection, state)
                .flatMap(Listing::inOrder)
                .filter(elements -> place >= 0 && place < elements.size())
                .map(elements -> elements.get(place.intValue())));
  }

  /** Returns the number of elements of {@code collection}, if it is known. */
  public static Optional<AbstractValue> size(AbstractValue collection, Site site, State state) {
    return Listing.of(collection, state)
        .flatMap(Listing::certain)
        .map(elements ->
            Scalars.ofType(AbstractValue.known(Integer.toString(elements.size()), site), "int"));
  }

  /** Returns what an element of {@code collection} can be. */
  public static AbstractValue element(AbstractValue collection, State state) {
    AbstractValue element = anyElement(collection, state);
    // A filter leaves its outcome on the element of a known stream, and on an unknown stream
    // itself.
    return element.selected(
        (collection instanceof AbstractValue.Opaque ? collection : element)
            .selection()
            .ofElement());
  }

  /** Returns whether {@code value} is one of several objects or functions of the project. */
  public static boolean isStrategy(AbstractValue value, State state) {
    return value instanceof AbstractValue.Choice
        ? value.alternatives().stream().filter(state::isCode).count() > 1
        : value.sources().isEmpty() && value.typeIfOpaque().flatMap(JavaType::symbol).isPresent();
  }

  private static AbstractValue anyElement(AbstractValue collection, State state) {
    Optional<Sequence> sequence = state.object(collection, Sequence.class);
    if (sequence.isPresent()) {
      return elementOf(sequence.get(), state);
    } else if (collection instanceof AbstractValue.Choice) {
      return anyOf(
          collection.alternatives().stream()
              .filter(each -> !(each instanceof AbstractValue.Null))
              .map(each -> element(each, state))
              .toList(),
          state);
    } else if (collection instanceof AbstractValue.Opaque opaque) {
      return new AbstractValue.Opaque(
          opaque.type().flatMap(JavaType::elementType),
          opaque.sources(),
          Optional.empty(),
          opaque.lostAt(),
          Selection.UNSEEN);
    }
    return state
        .object(collection, LibraryObject.class)
        .flatMap(object -> object.attribute(ELEMENT).or(() -> object.attribute(POOLED)))
        .orElseGet(() -> AbstractValue.derivedFrom(collection.sources()));
  }

  /**
   * Returns the elements of {@code collection} if they are several objects that were created: what
   * runs over them has to do with each of them in turn, and not with one of them.
   */
  public static List<AbstractValue> apart(AbstractValue collection, State state) {
    List<AbstractValue> entries = entries(collection, state);
    if (!entries.isEmpty()) {
      return entries;
    }
    Optional<List<AbstractValue>> pooled =
        state.attribute(collection, POOLED).map(clients -> ClientPools.clients(List.of(clients)));
    return state
        .object(collection, Sequence.class)
        .filter(sequence -> sequence.isExact() || Sources.holdsClient(collection, state))
        .map(Sequence::elements)
        .or(() -> pooled)
        .filter(
            elements -> elements.size() > 1 && elements.size() <= AbstractValue.MOST_ALTERNATIVES)
        .filter(elements -> elements.stream().allMatch(AbstractValue.Reference.class::isInstance))
        .orElseGet(List::of);
  }

  /** Returns the elements of {@code collection} if they are a fixed set of map entries. */
  public static List<AbstractValue> entries(AbstractValue collection, State state) {
    return state
        .object(collection, Sequence.class)
        .filter(sequence -> sequence.fixed() && sequence.elements().size() <= MOST_ENTRIES)
        .map(Sequence::elements)
        .filter(elements ->
            elements.stream()
                .allMatch(element ->
                    state
                        .object(element, LibraryObject.class)
                        .filter(object -> object.type().is(ENTRY))
                        .isPresent()))
        .orElseGet(List::of);
  }

  /** Returns the elements of {@code collection} if all of them are known for good. */
  public static List<AbstractValue> fixed(AbstractValue collection, State state) {
    return state
        .object(collection, Sequence.class)
        .filter(sequence -> sequence.fixed() && sequence.elements().size() <= MOST_FIXED)
        .map(Sequence::elements)
        .orElseGet(List::of);
  }

  /**
   * Returns what an index of {@code array} can hold, which is {@code null} until something is
   * stored there.
   */
  public static AbstractValue slot(AbstractValue array, State state) {
    return state.objects(array, Sequence.class).stream().allMatch(Sequence::complete)
        ? element(array, state)
        : elementOrNull(array, state);
  }

  /** Returns what a call yields that takes an element, or {@code null} if there is none. */
  public static AbstractValue elementOrNull(AbstractValue collection, State state) {
    AbstractValue element = element(collection, state);
    boolean certain =
        state.object(collection, Sequence.class).filter(Sequence::isExact).isPresent();
    return certain || Sources.holdsClient(element, state)
        ? element
        : AbstractValue.join(element, new AbstractValue.Null());
  }

  /**
   * Returns the join of {@code values}. If there are too many to tell apart, they escape. Functions
   * are kept, since no type would lead to their code.
   */
  public static AbstractValue anyOf(List<AbstractValue> values, State state) {
    AbstractValue joined = AbstractValue.join(values);
    if (joined instanceof AbstractValue.Opaque) {
      List<AbstractValue> all =
          values.stream().flatMap(each -> each.alternatives().stream()).distinct().toList();
      if (all.size() <= MOST_ENTRIES
          && all.stream()
              .allMatch(each ->
                  each instanceof AbstractValue.Null
                      || state.object(each, Closure.class).isPresent())) {
        return new AbstractValue.Choice(all, joined.selection());
      }
      values.forEach(each -> Escapes.escape(each, state));
    }
    return joined;
  }

  private static AbstractValue elementOf(Sequence sequence, State state) {
    if (sequence.elements().isEmpty()) {
      return sequence.elementType().map(AbstractValue::ofType).orElseGet(AbstractValue::opaque);
    }
    AbstractValue any = anyOf(sequence.elements(), state);
    if (any instanceof AbstractValue.Opaque unknown && unknown.type().isEmpty()) {
      return new AbstractValue.Opaque(sequence.elementType(), unknown.sources(), unknown.reply())
          .selected(unknown.selection());
    }
    AbstractValue known = sequence.complete() ? any : Constants.forgotten(any, state);
    boolean onlyOne = sequence.complete() && sequence.elements().size() == 1;
    return onlyOne || !(known instanceof AbstractValue.Scalar)
        ? known
        : AbstractValue.join(List.of(known, AbstractValue.opaque()));
  }
}
