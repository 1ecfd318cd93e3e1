package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.Decisions;
import dev.eoslint.analyzer.engine.spi.Engine.Timing;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Optional;

/** {@code java.util.Optional}, whose value is taken for the optional itself. */
final class OptionalSemantics implements LibrarySemantics {

  private static final String OPTIONAL = "java.util.Optional";

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    if (invocation.receiver().isEmpty()) {
      return invocation.isOn(OPTIONAL) ? staticCall(invocation) : Optional.empty();
    }
    AbstractValue value = invocation.receiver().get();
    return switch (invocation.method()) {
      case "orElse" ->
          invocation
              .argument(0)
              .map(fallback -> ExternalValues.withDefault(content(value), fallback));
      case "orElseGet" ->
          invocation
              .argument(0)
              .map(
                  supplier ->
                      ExternalValues.withDefault(
                          content(value), run(supplier, List.of(), invocation)));
      case "or" ->
          value.asValue() instanceof Value.External
              ? invocation
                  .argument(0)
                  .map(
                      supplier ->
                          ExternalValues.withDefault(value, run(supplier, List.of(), invocation)))
              : Optional.empty();
      case "orElseThrow" -> Optional.of(content(value));
      case "isPresent", "isEmpty" ->
          value.reply().map(reply -> value.saying(invocation.method().equals("isEmpty")));
      case "get" -> isOptional(invocation) ? Optional.of(content(value)) : Optional.empty();
      case "ifPresent" ->
          invocation
              .argument(0)
              .map(
                  action ->
                      invocation.run(
                          action,
                          List.of(content(value)),
                          value instanceof AbstractValue.Reference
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

  private static Optional<AbstractValue> staticCall(Invocation invocation) {
    return switch (invocation.method()) {
      case "of", "ofNullable" -> invocation.argument(0).map(OptionalSemantics::wrapped);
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
    return wrapped(invocation.run(mapper, List.of(content(value)), timing));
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
  static AbstractValue wrapped(AbstractValue value) {
    return value instanceof AbstractValue.Opaque opaque
            && opaque.type().filter(type -> type.is(OPTIONAL)).isEmpty()
        ? new AbstractValue.Opaque(
            Optional.of(JavaType.library(OPTIONAL).withArguments(opaque.type().stream().toList())),
            opaque.sources(),
            opaque.reply())
        : value;
  }

  /** What comes from outside may be absent as it is, so that a test adds nothing to it. */
  private static AbstractValue filtered(
      AbstractValue value, AbstractValue test, Invocation invocation) {
    AbstractValue passes = run(test, List.of(content(value)), invocation);
    if (passes.isKnown(false)) {
      return new AbstractValue.Null();
    } else if (!Decisions.questions(passes, invocation.state()).isEmpty()) {
      JavaType type =
          JavaType.library(OPTIONAL).withArguments(content(value).typeIfOpaque().stream().toList());
      return new AbstractValue.Opaque(Optional.of(type), passes.sources())
          .withSources(value.sources());
    } else if (passes.isKnown(true) || value.text().isEmpty()) {
      return value;
    }
    return AbstractValue.derivedFrom(value.sources());
  }

  /** Returns what an optional holds, which for an unseen one is known by its type alone. */
  static AbstractValue content(AbstractValue value) {
    return value instanceof AbstractValue.Opaque opaque
            && opaque.type().filter(type -> type.is(OPTIONAL)).isPresent()
        ? new AbstractValue.Opaque(
            opaque.type().flatMap(type -> type.elementType()), opaque.sources(), opaque.reply())
        : value;
  }

  private static AbstractValue run(
      AbstractValue closure, List<AbstractValue> arguments, Invocation invocation) {
    return invocation.run(closure, arguments, Timing.MAYBE);
  }
}
