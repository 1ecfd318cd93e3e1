package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.dispatch.EvaluatedCall;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MemberTypes;
import java.util.Optional;

/**
 * Gives an unknown value the type that a jar or a generated file declares for it, so that {@code
 * sdk.payments.http()} is known to be an HTTP client. To save time, only watched code asks.
 */
record OutlinedValues(Interpreter interpreter, ExecutionContext at) {
  /** A call without a receiver and a type may mean an inherited method. */
  Optional<JavaType> resultOf(
      Optional<JavaType> type, Optional<AbstractValue> receiver, EvaluatedCall call) {
    return type.or(
            () -> Optional.of(JavaType.of(at.frame().type())).filter(own -> receiver.isEmpty()))
        .filter(this::isAsked)
        .flatMap(owner -> MemberTypes.ofResult(owner, call.name(), call.arguments().size()));
  }

  AbstractValue field(Optional<JavaType> owner, String name, AbstractValue value) {
    return owner
        .filter(this::isAsked)
        .flatMap(type -> MemberTypes.ofField(type, name))
        .<AbstractValue>map(type -> new AbstractValue.Opaque(Optional.of(type), value.sources()))
        .orElse(value);
  }

  /** The model of a library has the last word on it, with or without a class path. */
  private boolean isAsked(JavaType owner) {
    return !owner.name().startsWith("java.")
        && interpreter.relevance().isWatched(at)
        && !interpreter.semantics().knowsType(owner.name());
  }
}
