package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.effect.call.CallObjects;
import dev.eoslint.analyzer.dialect.effect.call.RequestKeys;
import dev.eoslint.analyzer.dialect.effect.guard.Checks;
import dev.eoslint.analyzer.dialect.effect.idempotency.BodyKey;
import dev.eoslint.analyzer.dialect.effect.idempotency.IdempotencyNames;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.FieldChanges;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.ThirdPartySemantics;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.HeapObject.Sequence;
import dev.eoslint.analyzer.engine.state.Sequences;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeProperties;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The methods that MapStruct implements. Their annotations and the properties of both classes tell
 * what the generated code does, so the result is the same before and after compilation.
 */
public record MapStructMappers(EntityMappings mappings) implements ThirdPartySemantics {
  private static final String MAPPER = "org.mapstruct.Mapper";

  @Override
  public boolean knowsType(String qualifiedName) {
    return qualifiedName.equals(MAPPER);
  }

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    return call.type()
        .flatMap(JavaType::symbol)
        .filter(MapStructMappers::isMapper)
        .flatMap(mapper -> chosen(mapper, call))
        .filter(MapStructMappers::isFollowed)
        .map(method ->
            elements(method, call)
                .orElseGet(() -> mapped(new MappedValues(method, call.arguments(), call))));
  }

  private static boolean isMapper(TypeSymbol type) {
    return type.declaration()
        .annotation("Mapper")
        .flatMap(annotation -> type.resolveName(annotation.name()))
        .filter(annotation -> annotation.is(MAPPER))
        .isPresent();
  }

  private static Optional<MappingMethod> chosen(TypeSymbol mapper, Invocation call) {
    CallObjects objects = new CallObjects(call);
    Optional<String> given =
        call.argument(0)
            .flatMap(first ->
                objects
                    .elementsOf(first)
                    .map(list -> "java.util.List")
                    .or(() -> objects.typeOf(first)));
    List<MethodSymbol> overloads = mapper.methods(call.method(), call.arguments().size());
    return overloads.stream()
        .map(method -> new MappingMethod(mapper, method))
        .filter(method ->
            !method.sources().isEmpty()
                && (overloads.size() == 1 || given.equals(Optional.of(method.typeOf(0).name()))))
        .findFirst();
  }

  /** A factory may load the target, and a callback that takes its builder may give it an id. */
  private static boolean isFollowed(MappingMethod method) {
    JavaType target = method.target().elementType().orElse(method.target());
    return method
        .siblings()
        .noneMatch(other ->
            other.is("ObjectFactory")
                ? other.target().isVariable() || other.target().equals(target)
                : isCallback(other) && other.target().name().startsWith(target.name() + "."));
  }

  private static boolean isCallback(MappingMethod method) {
    return method.is("BeforeMapping") || method.is("AfterMapping");
  }

  /** A method for collections delegates to the one for their elements. */
  private Optional<AbstractValue> elements(MappingMethod method, Invocation call) {
    Optional<JavaType> element = method.target().elementType();
    Optional<JavaType> source = method.firstSource().flatMap(JavaType::elementType);
    return method
        .siblings()
        .filter(each ->
            element.isPresent()
                && each.filled().isEmpty()
                && element.get().equals(each.target())
                && source.equals(each.firstSource()))
        .findFirst()
        .map(each ->
            new MappedValues(
                each, List.of(Sequences.element(call.argumentOrOpaque(0), call.state())), call))
        .map(values ->
            values.method().method().declaration().body().isPresent()
                ? values.invoke(values.method().method(), values.arguments())
                : mapped(values))
        .map(one -> call.state().reference(new Sequence(List.of(one), false, element)));
  }

  private AbstractValue mapped(MappedValues values) {
    Invocation call = values.call();
    AbstractValue target =
        values.method().filled().map(call::argumentOrOpaque).orElseGet(() -> created(values));
    runCallbacks("BeforeMapping", target, values);
    for (int id : target.references()) {
      call.state()
          .object(id, Instance.class)
          .ifPresent(object -> call.state().update(id, filled(object, values)));
    }
    if (values.method().filled().isPresent() && target instanceof AbstractValue.Opaque) {
      values.assignExpressions();
      keyOf(values)
          .filter(key -> values.sets(key.name()))
          .ifPresent(key -> key.setIn(target, call.state()));
    }
    runCallbacks("AfterMapping", target, values);
    return values.method().target().symbol().isPresent()
        ? target
        : BodyKey.in(target, name -> RequestKeys.isField(name, call), call.state())
            .map(key -> key.on(target, call.site(), call.state()))
            .orElse(target);
  }

  /** The copy of a loaded row stays an unknown value, so that its fields still count as stored. */
  private AbstractValue created(MappedValues values) {
    Invocation call = values.call();
    JavaType type = values.method().target();
    return type.symbol()
        .filter(own ->
            type.arrayDepth() == 0
                && (own.isConcreteClass() || !own.declaration().recordComponents().isEmpty()))
        .filter(own ->
            mappings.isEntity(own)
                || Checks.among(values.copied().sources(), call.state()).isEmpty())
        .<AbstractValue>map(own ->
            call.state()
                .reference(new Instance(own, initialValues(own, values), Optional.of(call.site()))))
        .orElseGet(() -> call.engine().materialise(withKey(values), type, call.state()));
  }

  private static Map<String, AbstractValue> initialValues(TypeSymbol type, MappedValues values) {
    Map<String, AbstractValue> fields = new LinkedHashMap<>();
    for (FieldSymbol field : FieldChanges.instanceFields(type)) {
      String name = field.declaration().name();
      if (!values.sets(name)) {
        field
            .declaration()
            .initialiser()
            .map(value -> values.call().evaluate(value, field.owner()))
            .or(() ->
                Optional.of(new AbstractValue.Null())
                    .filter(any -> RequestKeys.isField(name, values.call())))
            .ifPresent(value -> fields.put(name, value));
      }
    }
    return fields;
  }

  /** Only keys need exact values. Any other may pass a conversion that is not followed. */
  private Instance filled(Instance object, MappedValues values) {
    EntityMapping mapping = mappings.of(object.type());
    Map<String, AbstractValue> fields = new LinkedHashMap<>(object.fields());
    AbstractValue copied = values.copied();
    for (FieldSymbol field : FieldChanges.instanceFields(object.type())) {
      String name = field.declaration().name();
      boolean key =
          mapping.identifierField().orElse("id").equals(name)
              || mapping.identifierFields().contains(name)
              || mapping.uniqueKeys().stream().anyMatch(columns -> columns.contains(name))
              || RequestKeys.isField(name, values.call());
      if (values.sets(name)) {
        fields.put(name, key ? values.of(name) : copied);
      }
    }
    return new Instance(object.type(), fields, object.creation());
  }

  /** Of a class that is not known at all, the mappings and the sources suggest the properties. */
  private static Optional<BodyKey> keyOf(MappedValues values) {
    MappingMethod method = values.method();
    Invocation call = values.call();
    Stream<String> properties =
        method.target().declaration().isPresent()
            ? TypeProperties.of(method.target())
            : method.sources().stream()
                .flatMap(index ->
                    Stream.concat(
                        Stream.of(method.nameOf(index)), TypeProperties.of(method.typeOf(index))))
                .filter(IdempotencyNames::isExplicitKeyHeader);
    return Stream.concat(method.namedTargets(), properties)
        .filter(name -> RequestKeys.isField(name, call))
        .findFirst()
        .map(name ->
            new BodyKey(name, values.sets(name) ? values.of(name) : new AbstractValue.Null()));
  }

  private static AbstractValue withKey(MappedValues values) {
    MappingMethod method = values.method();
    Invocation call = values.call();
    boolean unset =
        method.target().declaration().isEmpty()
            && !method.target().name().startsWith("java.")
            && method.sources().stream()
                .map(method::typeOf)
                .allMatch(source ->
                    source.declaration().isPresent()
                        && TypeProperties.of(source)
                            .noneMatch(name -> RequestKeys.isField(name, call)));
    return keyOf(values)
        .map(key -> key.on(values.copied(), call.site(), call.state()))
        .orElseGet(() ->
            unset ? BodyKey.unsetOn(values.copied(), call.site(), call.state()) : values.copied());
  }

  /** MapStruct calls each callback for whose parameters the mapping has objects. */
  private static void runCallbacks(String annotation, AbstractValue target, MappedValues values) {
    MappingMethod method = values.method();
    for (MappingMethod callback :
        method
            .siblings()
            .filter(each -> each.is(annotation) && each.method().declaration().body().isPresent())
            .toList()) {
      List<Optional<AbstractValue>> given =
          IntStream.range(0, callback.method().declaration().parameters().size())
              .mapToObj(index ->
                  callback.filled().equals(Optional.of(index))
                      ? Optional.of(target).filter(any -> fits(method.target(), callback.target()))
                      : IntStream.range(
                              0,
                              Math.min(
                                  values.arguments().size(),
                                  method.method().declaration().parameters().size()))
                          .filter(own -> fits(method.typeOf(own), callback.typeOf(index)))
                          .mapToObj(values.arguments()::get)
                          .findFirst())
              .toList();
      if (given.stream().allMatch(Optional::isPresent)) {
        values.invoke(callback.method(), given.stream().flatMap(Optional::stream).toList());
      }
    }
  }

  private static boolean fits(JavaType given, JavaType wanted) {
    return given.name().equals(wanted.name())
        || wanted.is("java.lang.Object")
        || given.symbol().filter(own -> own.superTypeNames().contains(wanted.name())).isPresent();
  }
}
