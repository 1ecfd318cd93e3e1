package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import dev.eoslint.analyzer.engine.state.Sequences;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Models the constructors and static methods that create lists, sets, streams and collectors, such
 * as {@code new ArrayList<>(other)} and {@code List.of(a, b)}.
 */
final class CollectionFactories {

  private static final Set<String> COPIES =
      Set.of(
          "java.util.List.copyOf",
          "java.util.Set.copyOf",
          "java.util.Collections.unmodifiableList",
          "java.util.Collections.unmodifiableSet");

  static final JavaType KEEPS_ELEMENTS = JavaType.library("collector of the elements");
  static final JavaType KEEPS_DISTINCT = JavaType.library("collector of the distinct elements");
  private static final Set<String> NUMBERS =
      Set.of("int", "java.lang.Integer", "short", "long", "java.lang.Long");

  private CollectionFactories() {}

  static Optional<AbstractValue> call(Invocation invocation) {
    String type = invocation.typeName();
    String called = type + "." + invocation.method();
    if (called.equals("java.util.function.Function.identity")) {
      return Optional.of(AbstractValue.ofType(MapCollectors.IDENTITY));
    } else if (MapCollectors.creates(invocation)) {
      return Optional.of(MapCollectors.create(invocation));
    } else if (invocation.method().equals("<init>")) {
      return LibraryName.MODELED_COLLECTION_CLASS.matches(type)
          ? Optional.of(invocation.state().reference(changeable(copied(invocation), type)))
          : Optional.empty();
    } else if (LibraryName.COLLECTION_FACTORY.matches(called)
        || (called.equals("java.util.EnumSet.of") && isOnlyAsked(invocation))) {
      return Optional.of(ofElements(called, invocation));
    } else if (COPIES.contains(called)) {
      Sequence copy = copied(invocation);
      // An unmodifiable collection is a view, which shows later changes.
      return invocation
          .argument(0)
          .filter(source ->
              type.equals("java.util.Collections")
                  && invocation.state().object(source, Sequence.class).isPresent())
          .or(() ->
              Optional.of(
                  invocation.state().reference(called.contains("Set") ? copy.ofSome() : copy)));
    } else if (called.equals("java.util.Collections.addAll")
        || called.equals("java.util.Arrays.fill")) {
      SequenceChanges.insert(
          invocation.argumentOrOpaque(0),
          invocation.arguments().subList(1, invocation.arguments().size()),
          invocation.state());
      return Optional.of(AbstractValue.opaque());
    } else if (type.equals("java.util.stream.Collectors")
        && invocation.method().matches("to(Unmodifiable)?(List|Set)")) {
      return Optional.of(
          AbstractValue.ofType(
              invocation.method().endsWith("Set") ? KEEPS_DISTINCT : KEEPS_ELEMENTS));
    } else if (called.equals("java.util.stream.StreamSupport.stream")) {
      return invocation.argument(0).map(CollectionFactories::streamOf);
    } else if (GeneratedStreams.creates(invocation)) {
      return Optional.of(GeneratedStreams.create(invocation));
    }
    return MapCollectors.withFinisher(invocation).or(() -> StreamFilters.negation(invocation));
  }

  private static AbstractValue streamOf(AbstractValue elements) {
    return elements instanceof AbstractValue.Opaque opaque
        ? new AbstractValue.Opaque(
            opaque
                .type()
                .map(type ->
                    JavaType.library("java.util.stream.Stream").withArguments(type.arguments())),
            opaque.sources())
        : elements;
  }

  /** A single array argument stands for its elements. */
  private static AbstractValue ofElements(String factory, Invocation invocation) {
    State state = invocation.state();
    boolean ofArray = invocation.isOn("java.util.Arrays");
    AbstractValue first = invocation.argumentOrOpaque(0);
    Sequence made =
        ofArray ? Sequence.array(invocation.arguments()) : Sequence.ofJust(invocation.arguments());
    if (invocation.arguments().size() == 1 && !invocation.method().startsWith("singleton")) {
      Optional<Sequence> array =
          state.object(first, Sequence.class).filter(only -> ofArray || !only.isImmutable());
      if (array.isPresent() && ofArray) {
        return first;
      } else if (array.isPresent()) {
        made = array.get().isExact() ? array.get().as(Sequence.Shape.IMMUTABLE) : array.get();
      } else if (first instanceof AbstractValue.Opaque opaque
          && opaque.type().map(type -> type.arrayDepth() > 0).orElse(ofArray)) {
        made = Sequence.ofJust(List.of(Sequences.element(first, state))).opened();
      }
    }
    return state.reference(
        factory.endsWith("Set.of") && made.fixed() ? made.as(Sequence.Shape.IMMUTABLE_SET) : made);
  }

  private static Sequence changeable(Sequence source, String type) {
    return source.isExact() && !type.endsWith("Set")
        ? source.as(Sequence.Shape.LIST)
        : source.ofSome();
  }

  private static Sequence copied(Invocation invocation) {
    Optional<AbstractValue> source =
        invocation.argument(0).filter(argument -> !isCapacity(argument));
    return source.isEmpty()
        ? new Sequence(List.of(), true, Optional.empty())
        : invocation
            .state()
            .object(source.get(), Sequence.class)
            .orElseGet(() ->
                new Sequence(
                    List.of(Sequences.element(source.get(), invocation.state())),
                    false,
                    Optional.empty()));
  }

  private static boolean isCapacity(AbstractValue argument) {
    return argument instanceof AbstractValue.Scalar
        || argument.typeIfOpaque().filter(type -> NUMBERS.contains(type.name())).isPresent();
  }

  /**
   * A set is as good as immutable if code only calls {@code contains} on it, at once or through a
   * private field.
   */
  private static boolean isOnlyAsked(Invocation creation) {
    TypeSymbol type = creation.frame().type();
    TypeDeclaration owner = type.declaration();
    Set<Site> asked =
        TreeWalk.find(Expression.Call.class, owner)
            .filter(call -> call.name().equals("contains"))
            .flatMap(call -> call.scope().stream())
            .map(Expression::site)
            .collect(Collectors.toSet());
    return asked.contains(creation.site())
        || owner.fields().stream()
            .filter(field ->
                field.modifiers().contains("private")
                    && field
                        .initialiser()
                        .map(Expression::site)
                        .equals(Optional.of(creation.site())))
            .anyMatch(field ->
                TreeWalk.find(Expression.class, owner)
                    .filter(
                        use -> new TypedExpression(use, type).mayName(new FieldSymbol(type, field)))
                    .allMatch(use -> asked.contains(use.site())));
  }
}
