package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.ScalarType;
import dev.eoslint.analyzer.engine.domain.Scalars;
import dev.eoslint.analyzer.engine.query.QueryDecisions;
import dev.eoslint.analyzer.engine.spi.Engine.Timing;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.Constants;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.HeapObject.Instance;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Models the methods of {@code java.util.Optional}. An empty optional is represented as {@code
 * null}, and a present one as its content. The content is wrapped only if it has methods of the
 * same names.
 */
public final class OptionalSemantics implements LibrarySemantics {
  private static final String OPTIONAL = "java.util.Optional";
  private static final String CONTENT = "optional content";
  private static final Set<String> WITH_ARGUMENTS =
      Set.of(
          "orElse", "orElseGet", "or", "ifPresent", "ifPresentOrElse", "map", "flatMap", "filter");

  /** Returns whether a call on {@code null} is one on an empty optional, and does not throw. */
  public static boolean answersIfEmpty(String method, int arguments) {
    return arguments == 0
        ? method.equals("isPresent") || method.equals("isEmpty")
        : WITH_ARGUMENTS.contains(method);
  }

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    if (invocation.receiver().isEmpty()) {
      return invocation.isOn(OPTIONAL) ? staticCall(invocation) : Optional.empty();
    }
    AbstractValue receiver = invocation.receiver().get();
    AbstractValue value = invocation.state().attribute(receiver, CONTENT).orElse(receiver);
    if (value instanceof AbstractValue.Null
        && answersIfEmpty(invocation.method(), invocation.arguments().size())) {
      return Optional.of(onEmpty(invocation));
    }
    return switch (invocation.method()) {
      case "orElse" ->
          invocation
              .argument(0)
              .map(fallback -> ExternalValues.withDefault(content(value), fallback));
      case "orElseGet" ->
          invocation
              .argument(0)
              .map(supplier ->
                  ExternalValues.withDefault(content(value), run(supplier, List.of(), invocation)));
      case "or" ->
          value.asValue() instanceof Value.External
              ? invocation
                  .argument(0)
                  .map(supplier ->
                      ExternalValues.withDefault(
                          value, unwrapped(run(supplier, List.of(), invocation), invocation)))
              : invocation
                  .argument(0)
                  .filter(any -> isOptional(invocation) || isWrappedObject(invocation))
                  .map(supplier ->
                      AbstractValue.join(receiver, run(supplier, List.of(), invocation)));
      case "orElseThrow" -> {
        invocation.argument(0).ifPresent(supplier -> run(supplier, List.of(), invocation));
        yield Optional.of(content(value));
      }
      case "isPresent", "isEmpty" ->
          value.reply().map(reply -> value.saying(invocation.method().equals("isEmpty")));
      case "get" ->
          isOptional(invocation)
                  || (invocation.arguments().isEmpty()
                      && invocation
                          .receiverAs(Instance.class)
                          .filter(object -> !hasLibraryParent(object))
                          .isPresent())
              ? Optional.of(content(value))
              : Optional.empty();
      case "ifPresent" ->
          invocation
              .argument(0)
              .map(action ->
                  invocation.run(
                      action,
                      List.of(content(value)),
                      value instanceof AbstractValue.Reference || Scalars.hasText(value)
                          ? Timing.IN_PLACE
                          : Timing.MAYBE));
      case "ifPresentOrElse" -> {
        invocation
            .argument(0)
            .ifPresent(action -> run(action, List.of(content(value)), invocation));
        yield invocation.argument(1).map(action -> run(action, List.of(), invocation));
      }
      case "map", "flatMap" ->
          isOptional(invocation) || isWrappedObject(invocation)
              ? invocation.argument(0).map(mapper -> mapped(value, mapper, invocation))
              : Optional.empty();
      case "filter" ->
          isOptional(invocation) || isWrappedValue(invocation)
              ? invocation.argument(0).map(test -> filtered(value, test, invocation))
              : Optional.empty();
      default -> Optional.empty();
    };
  }

  private static AbstractValue onEmpty(Invocation invocation) {
    AbstractValue last = invocation.lastArgument().orElseGet(AbstractValue::opaque);
    return switch (invocation.method()) {
      case "orElse" -> last;
      case "orElseGet", "or", "ifPresentOrElse" -> invocation.run(last, List.of(), Timing.IN_PLACE);
      case "isPresent", "isEmpty" -> AbstractValue.opaque();
      default -> new AbstractValue.Null();
    };
  }

  private static AbstractValue unwrapped(AbstractValue optional, Invocation invocation) {
    return invocation.state().attribute(optional, CONTENT).orElse(optional);
  }

  private static Optional<AbstractValue> staticCall(Invocation invocation) {
    return switch (invocation.method()) {
      case "of", "ofNullable" -> invocation.argument(0).map(value -> wrapped(value, invocation));
      case "empty" -> Optional.of(new AbstractValue.Null());
      default -> Optional.empty();
    };
  }

  /**
   * What a step such as {@code map(Builder::build)} does to an object holds wherever that exists.
   */
  private static AbstractValue mapped(
      AbstractValue value, AbstractValue mapper, Invocation invocation) {
    Timing timing =
        invocation.receiverAs(HeapObject.Instance.class).isPresent()
            ? Timing.IN_PLACE
            : Timing.MAYBE;
    AbstractValue result =
        wrapped(invocation.run(mapper, List.of(content(value)), timing), invocation);
    return value instanceof AbstractValue.Reference || value.text().isPresent()
        ? result
        : orEmpty(result, invocation);
  }

  /** What comes from outside may be absent as it is. */
  private static AbstractValue orEmpty(AbstractValue optional, Invocation invocation) {
    return optional.references().isEmpty() && !Constants.are(optional, invocation.state())
        ? optional
        : AbstractValue.join(optional, new AbstractValue.Null());
  }

  /** Returns whether a call on a map or a list is one on the optional that holds it. */
  static boolean unwraps(Invocation invocation) {
    return invocation.method().equals("orElseThrow") || invocation.method().startsWith("ifPresent");
  }

  private static boolean isOptional(Invocation invocation) {
    return invocation.isOn(OPTIONAL)
        || invocation.receiver().orElse(null) instanceof AbstractValue.Scalar;
  }

  /** {@code Optional.of(x)} is {@code x}, whose class has no such method of its own. */
  private static boolean isWrappedValue(Invocation invocation) {
    return invocation.isOn("java.lang.String")
        || invocation
            .type()
            .flatMap(JavaType::symbol)
            .filter(type -> type.methods(invocation.method(), 1).isEmpty())
            .isPresent();
  }

  private static boolean isWrappedObject(Invocation invocation) {
    return invocation.receiverAs(HeapObject.Instance.class).isPresent()
        && isWrappedValue(invocation);
  }

  /**
   * Returns an optional of {@code value}. An unseen value has no other way to tell than its type.
   */
  static AbstractValue wrapped(AbstractValue value, Invocation invocation) {
    if (value instanceof AbstractValue.Choice) {
      return AbstractValue.join(
              value.alternatives().stream().map(each -> wrapped(each, invocation)).toList())
          .selected(value.selection());
    } else if (hasMethodsOfOptional(value, invocation.state())) {
      return invocation.newObject(OPTIONAL, Map.of(CONTENT, value));
    }
    return value instanceof AbstractValue.Opaque opaque
            && opaque.type().filter(type -> type.is(OPTIONAL)).isEmpty()
        ? new AbstractValue.Opaque(
                Optional.of(
                    JavaType.library(OPTIONAL).withArguments(opaque.type().stream().toList())),
                opaque.sources(),
                opaque.reply())
            .selected(opaque.selection())
        : value;
  }

  private static boolean hasLibraryParent(Instance object) {
    return object.type().superTypeNames().size() >= object.type().lineage().size();
  }

  private static boolean hasMethodsOfOptional(AbstractValue value, State state) {
    return (ScalarType.of(value) == ScalarType.TEXT && !Scalars.constants(value).isEmpty())
        || state
            .object(value, HeapObject.class)
            .filter(object ->
                object instanceof Instance instance
                    ? Stream.of("get", "isEmpty", "isPresent")
                            .anyMatch(method -> !instance.type().methods(method, 0).isEmpty())
                        || (instance.type().lineage().size() > 1 && hasLibraryParent(instance))
                    : !(object instanceof LibraryObject))
            .isPresent();
  }

  private static AbstractValue filtered(
      AbstractValue value, AbstractValue test, Invocation invocation) {
    AbstractValue passes = run(test, List.of(content(value)), invocation);
    if (passes.isKnown(false)) {
      return new AbstractValue.Null();
    } else if (!QueryDecisions.questions(passes, invocation.state()).isEmpty()) {
      JavaType type =
          JavaType.library(OPTIONAL).withArguments(content(value).typeIfOpaque().stream().toList());
      return new AbstractValue.Opaque(Optional.of(type), passes.sources())
          .withSources(value.sources());
    }
    AbstractValue optional = invocation.receiver().orElseThrow();
    return passes.isKnown(true) ? optional : orEmpty(optional, invocation);
  }

  /** Returns what an optional holds, which for an unseen one is known by its type alone. */
  static AbstractValue content(AbstractValue value) {
    return value instanceof AbstractValue.Opaque opaque
            && opaque.type().filter(type -> type.is(OPTIONAL)).isPresent()
        ? new AbstractValue.Opaque(
                opaque.type().flatMap(type -> type.elementType()), opaque.sources(), opaque.reply())
            .selected(opaque.selection())
        : value;
  }

  private static AbstractValue run(
      AbstractValue closure, List<AbstractValue> arguments, Invocation invocation) {
    return invocation.run(closure, arguments, Timing.MAYBE);
  }
}
