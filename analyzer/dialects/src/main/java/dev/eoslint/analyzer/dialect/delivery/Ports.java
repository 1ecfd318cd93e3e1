package dev.eoslint.analyzer.dialect.delivery;

import dev.eoslint.analyzer.engine.query.Reporting;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;

/** Interfaces of the project whose implementation is not in the sources. */
public final class Ports {
  private Ports() {}

  /**
   * Returns whether the call gives data to such an interface and gets nothing back, so that it can
   * only be made for its effect. Annotations and supertypes mean that a library implements it.
   */
  public static boolean isCommand(Invocation call) {
    return call
            .type()
            .flatMap(JavaType::symbol)
            .filter(type ->
                type.isInterface()
                    && type.declaration().annotations().isEmpty()
                    && type.superTypes().isEmpty())
            .stream()
            .flatMap(type -> type.methods(call.method(), call.arguments().size()).stream())
            .map(MethodSymbol::declaration)
            .anyMatch(method ->
                method.annotations().isEmpty() && method.returnType().name().equals("void"))
        && !Reporting.isReport(call.method())
        && !Sources.ofAll(call.arguments(), call.state()).isEmpty();
  }
}
