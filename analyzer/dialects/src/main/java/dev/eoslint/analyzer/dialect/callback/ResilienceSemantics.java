package dev.eoslint.analyzer.dialect.callback;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.ThirdPartySemantics;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.knowledge.library.LibraryNames;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Vavr's {@code Try}, Resilience4j's {@code Decorators} and the fallbacks of Failsafe. */
final class ResilienceSemantics implements ThirdPartySemantics {
  private static final String TRY = "io.vavr.control.Try";
  private static final String DECORATORS = "io.github.resilience4j.decorators.Decorators";
  private static final String DECORATED = DECORATORS + ".Decorate";
  private static final List<String> FAILSAFE = List.of("dev.failsafe.", "net.jodah.failsafe.");
  private static final String FUNCTION = "function";
  private static final String FALLBACK = "fallback";

  private static final Set<String> ENDING_TRY =
      Set.of("get", "getOrElse", "getOrElseThrow", "fold", "getCause", "isFailure", "isSuccess");

  @Override
  public boolean knowsType(String qualifiedName) {
    return qualifiedName.equals(TRY)
        || qualifiedName.equals(DECORATORS)
        || isOfFailsafe(qualifiedName, "Failsafe")
        || isOfFailsafe(qualifiedName, "Fallback");
  }

  @Override
  public boolean followsBeansOf(String qualifiedName) {
    return isOfFailsafe(qualifiedName, "FailsafeExecutor")
        || isOfFailsafe(qualifiedName, "Fallback");
  }

  private static boolean isOfFailsafe(String type, String name) {
    return type.endsWith(name) && FAILSAFE.stream().anyMatch(root -> type.equals(root + name));
  }

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    if (call.isOn(TRY)) {
      return LibraryNames.TRIES.has(call.method()) ? Optional.of(ofTry(call)) : Optional.empty();
    } else if (call.typeName().startsWith(DECORATORS)) {
      return ofDecorators(call);
    }
    return call.typeName().contains(".failsafe.") ? ofFailsafe(call) : Optional.empty();
  }

  private static AbstractValue ofTry(Invocation call) {
    String method = LibraryNames.TRIES.meaningOf(call.method());
    AbstractValue given = call.lastArgument().orElseGet(AbstractValue::opaque);
    AbstractValue last = call.state().attribute(given, FUNCTION).orElse(given);
    List<AbstractValue> content = List.of(call.derivedResult());
    AbstractValue result =
        switch (method) {
          case "of", "andFinally" -> call.run(last, List.of(), Engine.Timing.IN_PLACE);
          case "map", "flatMap", "andThen" -> call.run(last, content, Engine.Timing.IN_PLACE);
          case "fold" ->
              AbstractValue.join(
                  call.run(last, content, Engine.Timing.MAYBE),
                  handle(call.argumentOrOpaque(0), call));
          case "onFailure", "recover", "recoverWith", "getOrElse", "getOrElseThrow" ->
              handle(last, call);
          default -> call.derivedResult();
        };
    AbstractValue derived =
        AbstractValue.derivedFrom(AbstractValue.union(List.of(result, call.derivedResult())));
    return ENDING_TRY.contains(method)
        ? derived
        : new AbstractValue.Opaque(Optional.of(JavaType.library(TRY)), derived.sources());
  }

  private static Optional<AbstractValue> ofDecorators(Invocation call) {
    Optional<AbstractValue> function = call.receiverAttribute(FUNCTION);
    return switch (LibraryNames.DECORATORS.meaningOf(call.method())) {
      case "ofSupplier" ->
          call.argument(0).map(given -> call.newObject(DECORATED, Map.of(FUNCTION, given)));
      case "withCircuitBreaker", "withRetry" -> call.receiver();
      case "withFallback" ->
          call.lastArgument()
              .map(fallback -> handle(fallback, call))
              .flatMap(result -> call.receiver());
      // The search does not run start-up code, so only the type tells it that this is wrapped.
      case "decorate" -> call.frame().isStartup() ? call.receiver() : function;
      case "get" -> function.map(each -> call.run(each, call.arguments(), Engine.Timing.IN_PLACE));
      default -> Optional.empty();
    };
  }

  /** An executor with a fallback has it as an attribute, by which the search knows of it. */
  private static Optional<AbstractValue> ofFailsafe(Invocation call) {
    String type = call.typeName();
    String root = type.substring(0, type.lastIndexOf('.') + 1);
    String method = call.method();
    if (isOfFailsafe(type, "Fallback") && call.receiver().isEmpty()) {
      return method.endsWith("Exception") || method.equals("none")
          ? Optional.of(AbstractValue.opaque())
          : call.argument(0)
              .map(given -> call.newObject(root + "Fallback", Map.of(FUNCTION, given)));
    } else if (isOfFailsafe(type, "Fallback")) {
      // Its builder is taken for the fallback itself.
      return call.receiver();
    } else if (method.equals("compose") || (method.equals("with") && call.receiver().isEmpty())) {
      Map<String, AbstractValue> attributes =
          call.receiverAttribute(FALLBACK)
              .or(() -> fallbackAmongArguments(call))
              .map(fallback -> Map.of(FALLBACK, fallback))
              .orElseGet(Map::of);
      return Optional.of(call.newObject(root + "FailsafeExecutor", attributes));
    } else if (method.equals("run") || method.equals("get")) {
      return call.receiverAttribute(FALLBACK)
          .map(fallback ->
              AbstractValue.join(
                  call.run(call.argumentOrOpaque(0), List.of(), Engine.Timing.IN_PLACE),
                  handle(fallback, call)));
    }
    return Optional.empty();
  }

  private static Optional<AbstractValue> fallbackAmongArguments(Invocation call) {
    return call.arguments().stream()
        .flatMap(argument ->
            Stream.concat(
                Stream.of(argument),
                call.state().objects(argument, HeapObject.Sequence.class).stream()
                    .flatMap(list -> list.elements().stream())))
        .filter(policy ->
            Stream.concat(
                    policy.typeIfOpaque().stream(),
                    call.state().objects(policy, HeapObject.LibraryObject.class).stream()
                        .map(HeapObject.LibraryObject::type))
                .anyMatch(type -> isOfFailsafe(type.name(), "Fallback")))
        .findFirst()
        .map(policy -> call.state().attribute(policy, FUNCTION).orElseGet(AbstractValue::opaque));
  }

  private static AbstractValue handle(AbstractValue handler, Invocation call) {
    return call.engine()
        .run(
            handler,
            List.of(AbstractValue.opaque()),
            call.state(),
            call.frame().inScope(new Frame.ExceptionHandler(call.site())),
            Engine.Timing.MAYBE);
  }
}
