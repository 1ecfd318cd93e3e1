package dev.eoslint.analyzer.pipeline.call;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.Optional;

/**
 * Finds from syntax the class to judge a call by when its receiver has no known type. For {@code
 * Holder.get().clear()} that is {@code Holder}, and for a call without a receiver the calling
 * class.
 */
public final class ReceiverClasses {
  private ReceiverClasses() {}

  /**
   * Returns the class whose static accessor gives the receiver, as {@code Holder.get()} does. An
   * accessor with arguments may hand one of them back.
   */
  public static Optional<JavaType> ofReceiver(Expression receiver, TypeSymbol in) {
    return receiver instanceof Expression.Call accessor && accessor.arguments().isEmpty()
        ? accessor
            .scope()
            .filter(scope -> new TypedExpression(scope, in).variable().isEmpty())
            .flatMap(Expression::simpleName)
            .filter(name -> Character.isUpperCase(name.charAt(0)))
            .flatMap(in::resolveName)
            .filter(type -> type.symbol().isEmpty())
        : Optional.empty();
  }

  /**
   * Without a receiver, it is the calling class, unless an outer class or an import may be meant.
   */
  public static Optional<JavaType> of(Expression.Call call, TypeSymbol in) {
    if (call.scope().isPresent()) {
      return ofReceiver(call.scope().get(), in);
    }
    boolean imported =
        in.file().imports().stream()
            .anyMatch(
                it -> it.isStatic() && (it.onDemand() || it.name().endsWith("." + call.name())));
    return imported || in.outer().isPresent() ? Optional.empty() : Optional.of(JavaType.of(in));
  }
}
