package dev.eoslint.analyzer.engine.domain;

import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The interpreter's approximation of what an expression evaluates to: a scalar, a reference to a
 * heap object, {@code null}, a choice among several values, or an opaque (unknown) value. Scalars
 * and opaque values also carry their <em>sources</em>, the ids of the objects whose data flows into
 * them, as in taint tracking.
 */
public sealed interface AbstractValue {

  /** The most alternatives that a {@link Choice} keeps before the value becomes opaque. */
  int MOST_ALTERNATIVES = 6;

  /** Returns the ids of the objects (consumers, records) whose data flows into this value. */
  default Set<Integer> sources() {
    return Set.of();
  }

  /**
   * A text, number, boolean, class or enum constant.
   *
   * @param value what it is
   * @param sources ids of the objects whose data flows in
   * @param parts the values whose texts it is joined from, on any path; none if that is not known.
   *     Values that differ in them are equal
   */
  record Scalar(Value value, Set<Integer> sources, ScalarType type, List<AbstractValue> parts)
      implements AbstractValue {
    public Scalar {
      sources = sources.isEmpty() ? Set.of() : Set.copyOf(sources);
    }

    /** Creates a scalar without parts. */
    public Scalar(Value value, Set<Integer> sources, ScalarType type) {
      this(value, sources, type, List.of());
    }

    /** Creates a scalar of which nothing else is known. */
    public Scalar(Value value, Set<Integer> sources) {
      this(value, sources, ScalarType.UNSTATED);
    }

    /** Returns whether it is certainly a {@code long} or {@code Long}. */
    public boolean isLong() {
      return type == ScalarType.LONG;
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Scalar scalar
          && value.equals(scalar.value)
          && sources.equals(scalar.sources)
          && type == scalar.type;
    }

    @Override
    public int hashCode() {
      return value.hashCode() * 31 + sources.hashCode();
    }
  }

  /**
   * An object in the heap of the state.
   *
   * @param id its key in the heap
   */
  record Reference(int id) implements AbstractValue {}

  /**
   * One of several values, at least one of them not a scalar.
   *
   * @param alternatives two or more different values, none of them itself a choice
   * @param selection how code has selected among them
   */
  record Choice(List<AbstractValue> alternatives, Selection selection) implements AbstractValue {
    public Choice {
      alternatives = List.copyOf(alternatives);
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Choice choice
          && alternatives.equals(choice.alternatives)
          && selection.isLike(choice.selection);
    }

    @Override
    public int hashCode() {
      return alternatives.hashCode();
    }

    @Override
    public Set<Integer> sources() {
      return union(alternatives);
    }
  }

  /**
   * An unknown value.
   *
   * @param type its declared type, if that is known
   * @param sources ids of the objects whose data flows in
   * @param reply the yes-or-no query whose result it is, if it says no more than that
   * @param lostAt the first call that has returned it. Values that differ in it are equal
   * @param selection how code has selected it among several objects
   * @param term how it was obtained from the inputs. Values that differ in it are equal too
   */
  record Opaque(
      Optional<JavaType> type,
      Set<Integer> sources,
      Optional<Reply> reply,
      Optional<Site> lostAt,
      Selection selection,
      Optional<Term> term)
      implements AbstractValue {
    public Opaque {
      sources = sources.isEmpty() ? Set.of() : Set.copyOf(sources);
    }

    /** Creates a value without a term. */
    public Opaque(
        Optional<JavaType> type,
        Set<Integer> sources,
        Optional<Reply> reply,
        Optional<Site> lostAt,
        Selection selection) {
      this(type, sources, reply, lostAt, selection, Optional.empty());
    }

    /** Creates a value that answers no question. */
    public Opaque(Optional<JavaType> type, Set<Integer> sources) {
      this(type, sources, Optional.empty());
    }

    /** Creates a value that no call is known to have returned. */
    public Opaque(Optional<JavaType> type, Set<Integer> sources, Optional<Reply> reply) {
      this(type, sources, reply, Optional.empty(), Selection.UNSEEN);
    }

    /** Returns the same value with another type. */
    public Opaque as(Optional<JavaType> other) {
      return new Opaque(other, sources, reply, lostAt, selection, term);
    }

    /** Returns the same value with other sources. */
    public Opaque from(Set<Integer> others) {
      return new Opaque(type, others, reply, lostAt, selection, term);
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Opaque opaque
          && type.equals(opaque.type)
          && sources.equals(opaque.sources)
          && reply.equals(opaque.reply)
          && selection.isLike(opaque.selection);
    }

    @Override
    public int hashCode() {
      return (type.hashCode() * 31 + sources.hashCode()) * 31 + reply.hashCode();
    }
  }

  /**
   * Marks a value as the result of a yes-or-no query, such as {@code repository.existsById(id)}. A
   * value says yes when it is {@code true}, not {@code null}, present or not zero.
   *
   * @param question the id of the object that stands for the query
   * @param negated whether the value says yes when the answer is no
   * @param quantity whether the value is a number, such as an offset, which code keeps for later
   */
  record Reply(int question, boolean negated, boolean quantity) {
    /** Creates the mark of an answer. */
    public Reply(int question, boolean negated) {
      this(question, negated, /* quantity= */ false);
    }
  }

  /** Returns whether this is a {@linkplain Reply#quantity quantity} as it was read. */
  default boolean isQuantity() {
    return reply().filter(Reply::quantity).isPresent();
  }

  /** Returns the first call that returned this unknown value, to explain why it is unknown. */
  default Optional<Site> lostAt() {
    return Optional.empty();
  }

  /** Returns this value as the result of {@code call}. */
  default AbstractValue returnedBy(Site call) {
    return this instanceof Opaque opaque && opaque.lostAt.isEmpty()
        ? new Opaque(
            opaque.type,
            opaque.sources,
            opaque.reply,
            Optional.of(call),
            opaque.selection,
            opaque.term)
        : this;
  }

  /** Returns how code has selected this value, if it can be one of several objects. */
  default Selection selection() {
    return Selection.UNSEEN;
  }

  /** Returns how an unknown value was obtained from the inputs, if that is known. */
  default Optional<Term> term() {
    return Optional.empty();
  }

  /** Returns an unknown value with this term, and any other value as it is. */
  default AbstractValue withTerm(Optional<Term> term) {
    return this instanceof Opaque opaque && !opaque.term.equals(term)
        ? new Opaque(
            opaque.type, opaque.sources, opaque.reply, opaque.lostAt, opaque.selection, term)
        : this;
  }

  /**
   * Returns this value as selected in this way. Any value that is one known thing stays as it is.
   */
  default AbstractValue selected(Selection how) {
    if (this instanceof Opaque opaque) {
      return new Opaque(opaque.type, opaque.sources, opaque.reply, opaque.lostAt, how, opaque.term);
    }
    return this instanceof Choice choice ? new Choice(choice.alternatives, how) : this;
  }

  /** Returns the type if nothing else is known but perhaps what flows in. */
  default Optional<JavaType> typeIfOpaque() {
    return this instanceof Opaque opaque ? opaque.type : Optional.empty();
  }

  /** {@code null}. */
  record Null() implements AbstractValue {}

  /** Returns a scalar without sources. */
  static AbstractValue of(Value value) {
    return new Scalar(value, Set.of());
  }

  /** Returns the scalar that is exactly {@code text}. */
  static AbstractValue known(String text, Site site) {
    return of(Value.known(text, site));
  }

  /** Returns a value of which nothing is known. */
  static AbstractValue opaque() {
    return new Opaque(Optional.empty(), Set.of());
  }

  /** Returns a value of which only the type is known. */
  static AbstractValue ofType(JavaType type) {
    return new Opaque(Optional.of(type), Set.of());
  }

  /** Returns a value of which only is known what flows into it. */
  static AbstractValue derivedFrom(Set<Integer> sources) {
    return new Opaque(Optional.empty(), sources);
  }

  /** Returns the question that this value answers with yes or no, if that is all it says. */
  default Optional<Reply> reply() {
    return this instanceof Opaque opaque ? opaque.reply : Optional.empty();
  }

  /**
   * Returns an unknown value that is the same query result as this one (see {@link Reply}), or its
   * negation.
   */
  default AbstractValue saying(boolean opposite) {
    return new Opaque(
        Optional.empty(),
        sources(),
        reply().map(reply -> new Reply(reply.question, reply.negated != opposite)));
  }

  /** Returns all sources of {@code values}. */
  static Set<Integer> union(List<AbstractValue> values) {
    Set<Integer> all = new TreeSet<>();
    values.forEach(value -> all.addAll(value.sources()));
    return all;
  }

  /** Returns this value with more sources; references and {@code null} stay as they are. */
  default AbstractValue withSources(Set<Integer> more) {
    if (more.isEmpty() || sources().containsAll(more)) {
      return this;
    }
    Set<Integer> all = new TreeSet<>(sources());
    all.addAll(more);
    if (this instanceof Scalar scalar) {
      return new Scalar(scalar.value, all, scalar.type, scalar.parts);
    } else if (this instanceof Opaque opaque) {
      return opaque.from(all);
    }
    return this;
  }

  /** Returns what this value says to the model: {@link Value.Unknown} for anything but scalars. */
  default Value asValue() {
    return this instanceof Scalar scalar ? scalar.value : Value.unknown();
  }

  /** Returns the text if it is exactly one known text. */
  default Optional<String> text() {
    return asValue().text();
  }

  /** Returns whether this is the boolean {@code expected} for certain. */
  default boolean isKnown(boolean expected) {
    return this instanceof Scalar && text().orElse("").equals(Boolean.toString(expected));
  }

  /** Returns whether this is certainly {@code true} or certainly {@code false}. */
  default boolean isDecided() {
    return isKnown(true) || isKnown(false);
  }

  /** Returns the ids of all objects that this value can refer to. */
  default List<Integer> references() {
    if (this instanceof Reference reference) {
      return List.of(reference.id);
    } else if (this instanceof Choice choice) {
      return referencesOf(choice.alternatives);
    }
    return List.of();
  }

  /** Returns the ids of all objects that any of {@code values} can refer to, in order. */
  static List<Integer> referencesOf(List<AbstractValue> values) {
    List<Integer> ids = new ArrayList<>();
    for (AbstractValue value : values) {
      if (value instanceof Reference reference) {
        ids.add(reference.id);
      } else if (value instanceof Choice) {
        ids.addAll(value.references());
      }
    }
    return ids;
  }

  /** Returns the values that this one can be, each of which is no choice. */
  default List<AbstractValue> alternatives() {
    return List.of(this);
  }

  /** Returns the id of the only object that this value can refer to, if it is no other value. */
  default Optional<Integer> onlyObject() {
    boolean perhapsAbsent =
        this instanceof Choice choice
            && choice.alternatives.stream()
                .allMatch(each -> each instanceof Reference || each instanceof Null);
    List<Integer> ids = this instanceof Reference || perhapsAbsent ? references() : List.of();
    return ids.size() == 1 ? Optional.of(ids.get(0)) : Optional.empty();
  }

  /** Returns this value with references to the object {@code id} changed to the id {@code name}. */
  default AbstractValue renamed(int id, int name) {
    if (this instanceof Reference reference) {
      return reference.id == id ? new Reference(name) : this;
    } else if (this instanceof Choice choice && references().contains(id)) {
      return join(choice.alternatives.stream().map(each -> each.renamed(id, name)).toList());
    }
    return this;
  }

  /** Returns the join of two values. */
  static AbstractValue join(AbstractValue left, AbstractValue right) {
    return left.equals(right) && left.term().equals(right.term())
        ? left
        : join(List.of(left, right));
  }

  /** Returns the join of {@code values}. */
  static AbstractValue join(List<AbstractValue> values) {
    if (values.size() == 1) {
      return values.get(0);
    }
    Set<AbstractValue> flat = new LinkedHashSet<>();
    for (AbstractValue value : values) {
      flat.addAll(value.alternatives());
    }
    if (flat.size() == 1) {
      AbstractValue only = flat.iterator().next();
      return only.term().isEmpty()
              || values.stream().allMatch(each -> each.term().equals(only.term()))
          ? only
          : only.withTerm(Optional.empty());
    }
    List<AbstractValue> scalars = flat.stream().filter(Scalar.class::isInstance).toList();
    // A variable can be null as it is, so a path that yields null adds nothing to it.
    boolean variableOrNull =
        flat.size() == 2
            && flat.contains(new Null())
            && scalars.stream().anyMatch(each -> Fallbacks.mayBeNull(each.asValue()));
    if (scalars.size() == flat.size() || variableOrNull) {
      ScalarType type = ScalarType.of(flat.isEmpty() ? opaque() : scalars.get(0));
      return new Scalar(
          Fallbacks.join(scalars.stream().map(AbstractValue::asValue).toList()),
          union(scalars),
          scalars.stream().allMatch(each -> ScalarType.of(each) == type)
              ? type
              : ScalarType.UNSTATED,
          scalars.stream().allMatch(each -> ((Scalar) each).parts.isEmpty())
              ? List.of()
              : Scalars.partsOf(scalars));
    }
    if (flat.size() == 2
        && scalars.stream().anyMatch(each -> each.asValue() instanceof Value.Random)
        && flat.stream().anyMatch(each -> each instanceof Opaque && !each.sources().isEmpty())) {
      // An id that is random for some records is no key, so that path must stay in view.
      return new Scalar(
          Value.oneOf(flat.stream().map(AbstractValue::asValue).toList()),
          union(List.copyOf(flat)));
    }
    List<AbstractValue> alternatives = new ArrayList<>(flat);
    boolean anything = alternatives.stream().anyMatch(Opaque.class::isInstance);
    if (alternatives.size() > MOST_ALTERNATIVES
        || (anything && alternatives.stream().noneMatch(Reference.class::isInstance))) {
      return new Opaque(commonType(alternatives), union(alternatives), onlyReply(alternatives))
          .selected(selectionOf(values));
    }
    return new Choice(
        alternatives, selectionOf(values.stream().filter(Choice.class::isInstance).toList()));
  }

  /** Where paths with objects of different classes meet, the code's own branches have selected. */
  private static Selection selectionOf(List<AbstractValue> values) {
    List<AbstractValue> present = values.stream().filter(each -> !(each instanceof Null)).toList();
    boolean differ =
        present.size() > 1
            && present.stream()
                    .map(each -> each instanceof Opaque opaque ? opaque.type : each)
                    .distinct()
                    .count()
                > 1;
    return Selection.join(
        present.stream()
            .map(each ->
                differ && each.selection().equals(Selection.UNSEEN) && !each.equals(opaque())
                    ? Selection.BY_BRANCH
                    : each.selection())
            .toList());
  }

  /**
   * Returns the one reply among several values. A value that is replaced by {@code null} when it is
   * absent still says the same, and so does a quantity beside the value that its variable began
   * with.
   */
  private static Optional<Reply> onlyReply(List<AbstractValue> alternatives) {
    List<AbstractValue> present =
        alternatives.stream().filter(each -> !(each instanceof Null)).toList();
    if (present.size() == 1) {
      return present.get(0).reply();
    }
    Optional<AbstractValue> quantity =
        present.stream().filter(AbstractValue::isQuantity).findFirst();
    return quantity
        .filter(any -> present.stream().allMatch(it -> it.isQuantity() || it.sources().isEmpty()))
        .flatMap(AbstractValue::reply);
  }

  /**
   * The super types of a library's class are not known, so only exceptions are told apart there.
   */
  private static Optional<JavaType> commonType(List<AbstractValue> alternatives) {
    List<JavaType> types =
        alternatives.stream().flatMap(each -> each.typeIfOpaque().stream()).toList();
    if (types.stream().map(JavaType::name).distinct().count() < 2) {
      return types.stream().findFirst();
    } else if (types.stream().allMatch(type -> type.symbol().isPresent())) {
      return types.get(0).symbol().orElseThrow().lineage().stream()
          .filter(parent ->
              types.stream()
                  .allMatch(type -> type.symbol().orElseThrow().lineage().contains(parent)))
          .findFirst()
          .map(JavaType::of);
    }
    return Optional.of(types.get(0)).filter(first -> !first.name().endsWith("Exception"));
  }
}
