package dev.eoslint.analyzer.engine.state;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Scalars;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * An object in the abstract heap: an instance of a project class, a map, a list or array, a
 * closure, or an object of a modeled library. Heap objects are immutable; the {@link State}
 * replaces one when it changes.
 */
public sealed interface HeapObject
    permits ConfigMap,
        HeapObject.Instance,
        HeapObject.Sequence,
        HeapObject.Closure,
        HeapObject.LibraryObject {

  /** Returns the join of two versions of one object. */
  @SuppressWarnings("ReferenceEquality") // Most objects are unchanged, and equals is deep.
  static HeapObject join(HeapObject left, HeapObject right) {
    if (left == right || left.equals(right)) {
      return left;
    } else if (left instanceof ConfigMap a && right instanceof ConfigMap b) {
      return a.joinedWith(b);
    } else if (left instanceof Instance a && right instanceof Instance b) {
      return a.joinedWith(b);
    } else if (left instanceof Sequence a && right instanceof Sequence b) {
      return a.joinedWith(b);
    } else if (left instanceof LibraryObject a && right instanceof LibraryObject b) {
      return new LibraryObject(a.type, a.creation, joinValues(a.attributes, b.attributes));
    }
    return left;
  }

  /** Returns whether interpreted code created it: such an object is not {@code null}. */
  default boolean isCreated() {
    if (this instanceof Instance instance) {
      return instance.creation.isPresent();
    }
    return !(this instanceof LibraryObject library) || library.creation.isPresent();
  }

  /** Returns this object when the object {@code id} that it may hold is called {@code name}. */
  default HeapObject renamed(int id, int name) {
    if (Sources.parts(this).stream().noneMatch(part -> part.references().contains(id))) {
      return this;
    } else if (this instanceof Sequence sequence) {
      return new Sequence(
          sequence.elements.stream().map(element -> element.renamed(id, name)).distinct().toList(),
          sequence.complete,
          sequence.elementType);
    }
    return this instanceof ConfigMap ? this : mapValues(value -> value.renamed(id, name));
  }

  /** Returns this object with each value that it holds or sees replaced. */
  default HeapObject mapValues(UnaryOperator<AbstractValue> change) {
    if (this instanceof Instance instance) {
      return new Instance(instance.type, mapped(instance.fields, change), instance.creation);
    } else if (this instanceof LibraryObject library) {
      return new LibraryObject(library.type, library.creation, mapped(library.attributes, change));
    } else if (this instanceof Sequence sequence) {
      return new Sequence(
          sequence.elements.stream().map(change).toList(),
          sequence.complete,
          sequence.elementType,
          sequence.shape,
          sequence.listing.map(listing -> listing.withValues(change)));
    } else if (this instanceof Closure closure) {
      return new Closure(
          closure.code,
          mapped(new TreeMap<>(closure.captured), change),
          change.apply(closure.self),
          closure.in);
    }
    return ((ConfigMap) this).withValues(change);
  }

  private static Map<String, AbstractValue> mapped(
      Map<String, AbstractValue> values, UnaryOperator<AbstractValue> change) {
    Map<String, AbstractValue> mapped = new LinkedHashMap<>(values);
    mapped.replaceAll((key, value) -> change.apply(value));
    return mapped;
  }

  private static Map<String, AbstractValue> joinValues(
      Map<String, AbstractValue> left, Map<String, AbstractValue> right) {
    Map<String, AbstractValue> joined = new LinkedHashMap<>(left);
    right.forEach((name, value) -> joined.merge(name, value, AbstractValue::join));
    return joined;
  }

  /**
   * An object of a project class.
   *
   * @param type the class
   * @param fields the fields whose value is known
   * @param creation where it is created; absent for an object that comes from outside
   */
  record Instance(TypeSymbol type, Map<String, AbstractValue> fields, Optional<Site> creation)
      implements HeapObject {

    /** The field that holds the object whose code has created this one. */
    public static final String OUTER = "outer instance";

    private static final String HANDED_OUT = "handed out";
    private static final String SHARED = "shared object";
    private static final String EXPOSED = "exposed object";
    private static final String CONSTANT = "enum constant";

    public Instance {
      fields = Collections.unmodifiableMap(new LinkedHashMap<>(fields));
    }

    /** Returns an object that unknown code returns, one of any number of this class. */
    public static Instance handedOut(TypeSymbol type) {
      return new Instance(type, Map.of(HANDED_OUT, new AbstractValue.Null()), Optional.empty());
    }

    public boolean isAnonymous() {
      return type.declaration().name().isEmpty();
    }

    /** Returns whether unknown code returned it. */
    public boolean isHandedOut() {
      return fields.containsKey(HANDED_OUT);
    }

    /**
     * Returns a constant of an enum, before its constructor runs.
     *
     * @param declaration where it is declared
     */
    public static Instance ofConstant(TypeSymbol type, String name, Site declaration) {
      AbstractValue text = AbstractValue.known(name, declaration);
      return new Instance(type, Map.of(CONSTANT, text), Optional.of(declaration));
    }

    /** Returns the name of the constant of an enum that it is. */
    public Optional<AbstractValue> constant() {
      return Optional.ofNullable(fields.get(CONSTANT));
    }

    /** Returns the enum of this constant. One with a body has a class of its own. */
    public TypeSymbol enumType() {
      return type.superClass().orElse(type);
    }

    public Sharing sharing() {
      return fields.containsKey(EXPOSED)
          ? Sharing.EXPOSED
          : fields.containsKey(SHARED) ? Sharing.SHARED : Sharing.NONE;
    }

    Instance sharedAs(Sharing sharing) {
      return with(sharing == Sharing.EXPOSED ? EXPOSED : SHARED, new AbstractValue.Null());
    }

    private Instance joinedWith(Instance other) {
      Map<String, AbstractValue> joined = joinValues(fields, other.fields);
      joined.keySet().removeIf(name -> staysUnset(name, other) || other.staysUnset(name, this));
      joined.replaceAll((name, value) ->
          fields.containsKey(name) && other.fields.containsKey(name)
              ? value
              : perhapsUnset(name, value));
      return new Instance(type, joined, creation);
    }

    /** A field of a new object that one path clears and the other never sets is still not set. */
    private boolean staysUnset(String name, Instance other) {
      return creation.isPresent()
          && fields.get(name) instanceof AbstractValue.Null
          && !other.fields.containsKey(name)
          && isAssignable(name);
    }

    /** False also for the marks, such as {@link #EXPOSED}, that are kept among the fields. */
    private boolean isAssignable(String name) {
      return type.field(name)
          .map(FieldSymbol::declaration)
          .filter(field -> !field.isFinal() && !field.isStatic())
          .isPresent();
    }

    /** A field that only one path has set has its earlier, unknown value on the other. */
    private AbstractValue perhapsUnset(String name, AbstractValue value) {
      if (value instanceof AbstractValue.Opaque || !isAssignable(name)) {
        return value;
      } else if (value.references().isEmpty()) {
        return value instanceof AbstractValue.Scalar && Scalars.constants(value).isEmpty()
            ? value
            : AbstractValue.derivedFrom(value.sources());
      }
      return creation.isPresent() ? AbstractValue.join(value, new AbstractValue.Null()) : value;
    }

    /** Returns this object after a field was set. */
    public Instance with(String field, AbstractValue value) {
      if (value.equals(fields.get(field))) {
        return this;
      }
      Map<String, AbstractValue> changed = new LinkedHashMap<>(fields);
      changed.put(field, value);
      return new Instance(type, changed, creation);
    }
  }

  /**
   * A list, set or array.
   *
   * @param elements the known elements in order
   * @param complete whether there are no others
   * @param elementType the declared type of the elements
   * @param listing all that it holds, where its shape does not tell; any change ends that
   */
  record Sequence(
      List<AbstractValue> elements,
      boolean complete,
      Optional<JavaType> elementType,
      Shape shape,
      Optional<Listing> listing)
      implements HeapObject {
    /**
     * Each path through recursive code can add objects of its own, and each join would copy them
     * all.
     */
    private static final int MOST_JOINED = 128;

    /** What is known beyond which elements it can hold. */
    public enum Shape {
      /** Each is there, in this order, for good. */
      IMMUTABLE,
      /** Each is there for good, in any order. */
      IMMUTABLE_SET,
      /** Each is there, in this order, until it is replaced. */
      ARRAY,
      /** Each is there, in this order, and more may be added. */
      LIST,
      /** Any may be missing or repeated, in any order. */
      LOOSE
    }

    public Sequence {
      elements = List.copyOf(elements);
    }

    /** Creates a sequence of which the shape tells all. */
    public Sequence(
        List<AbstractValue> elements,
        boolean complete,
        Optional<JavaType> elementType,
        Shape shape) {
      this(elements, complete, elementType, shape, Optional.empty());
    }

    /** Creates a sequence that can change. */
    public Sequence(
        List<AbstractValue> elements, boolean complete, Optional<JavaType> elementType) {
      this(elements, complete, elementType, complete ? Shape.LIST : Shape.LOOSE);
    }

    /** Returns a sequence of just these elements, which nothing changes. */
    public static Sequence ofJust(List<AbstractValue> elements) {
      return new Sequence(elements, true, Optional.empty(), Shape.IMMUTABLE);
    }

    public static Sequence array(List<AbstractValue> elements) {
      return ofJust(elements).as(Shape.ARRAY);
    }

    public Sequence as(Shape other) {
      return new Sequence(elements, complete, elementType, other);
    }

    /** Returns whether each of the known elements is there, and their number cannot change. */
    public boolean fixed() {
      return isImmutable() || shape == Shape.ARRAY;
    }

    public boolean isImmutable() {
      return shape == Shape.IMMUTABLE || shape == Shape.IMMUTABLE_SET;
    }

    /** Returns whether it holds just the known elements, in their order. */
    public boolean isExact() {
      return shape != Shape.LOOSE && (shape != Shape.IMMUTABLE_SET || elements.size() < 2);
    }

    /** Returns a sequence that may hold these elements and others. */
    public Sequence opened() {
      return new Sequence(elements, false, elementType);
    }

    Sequence escaped() {
      return isImmutable() || (!complete && listing.isEmpty()) ? this : opened();
    }

    /** Returns this sequence where some of the elements may be left out. */
    public Sequence ofSome() {
      return as(Shape.LOOSE);
    }

    /** Returns this sequence with one more element. */
    public Sequence with(AbstractValue element) {
      if (elements.contains(element)) {
        return ofSome();
      }
      List<AbstractValue> changed = new ArrayList<>(elements);
      changed.add(element);
      return new Sequence(changed, complete, elementType, isExact() ? Shape.LIST : Shape.LOOSE);
    }

    private Sequence joinedWith(Sequence other) {
      List<AbstractValue> all =
          Stream.concat(elements.stream(), other.elements.stream())
              .distinct()
              .limit(MOST_JOINED)
              .toList();
      return new Sequence(all, false, elementType.or(other::elementType));
    }
  }

  /**
   * A lambda, method reference or anonymous class with the variables that it sees.
   *
   * @param code the lambda or method reference
   * @param captured the local variables in its scope
   * @param self {@code this} in its scope
   * @param in the type that it is written in
   */
  record Closure(
      Expression code, Map<String, AbstractValue> captured, AbstractValue self, TypeSymbol in)
      implements HeapObject {
    public Closure {
      captured = Map.copyOf(captured);
    }
  }

  /**
   * An object of a library class that some semantics understands.
   *
   * @param type the class
   * @param creation where it is created; absent for an object that comes from outside
   * @param attributes what the semantics of its library remember of it
   */
  record LibraryObject(
      JavaType type, Optional<Site> creation, Map<String, AbstractValue> attributes)
      implements HeapObject {

    /** What the names of those attributes begin with that tell for good how it was made. */
    public static final String MADE_WITH = "made with ";

    private static final String ARGUMENT = "argument ";

    public LibraryObject {
      attributes = Collections.unmodifiableMap(new LinkedHashMap<>(attributes));
    }

    /** Returns this object with an attribute set. */
    public LibraryObject with(String attribute, AbstractValue value) {
      Map<String, AbstractValue> changed = new LinkedHashMap<>(attributes);
      changed.put(attribute, value);
      return new LibraryObject(type, creation, changed);
    }

    /** Returns this object when it remembers the arguments of the call that made it. */
    public LibraryObject withArguments(List<AbstractValue> arguments) {
      Map<String, AbstractValue> changed = new LinkedHashMap<>(attributes);
      for (int index = 0; index < arguments.size(); index++) {
        changed.put(ARGUMENT + index, arguments.get(index));
      }
      return new LibraryObject(type, creation, changed);
    }

    /** Returns what {@link #withArguments} was given. */
    public List<AbstractValue> arguments() {
      return Stream.iterate(0, index -> index + 1)
          .map(index -> attribute(ARGUMENT + index))
          .takeWhile(Optional::isPresent)
          .flatMap(Optional::stream)
          .toList();
    }

    /** Returns whether the same code made this object and {@code other} in the same way. */
    public boolean isMadeLike(LibraryObject other) {
      return type.equals(other.type)
          && creation.isPresent()
          && creation.equals(other.creation)
          && making().equals(other.making());
    }

    private Map<String, AbstractValue> making() {
      Map<String, AbstractValue> making = new LinkedHashMap<>(attributes);
      making.keySet().removeIf(name -> !name.startsWith(MADE_WITH));
      return making;
    }

    /** Returns an attribute. */
    public Optional<AbstractValue> attribute(String name) {
      return Optional.ofNullable(attributes.get(name));
    }
  }
}
