package dev.eoslint.analyzer.engine.dispatch;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * A method or constructor call whose arguments have been evaluated to abstract values. It is the
 * input of overload resolution and dispatch.
 *
 * @param name the name of the method
 * @param arguments what is passed to it
 * @param site the call site
 * @param declaredTypes gives the static type of an argument, where a declaration shows it
 */
public record EvaluatedCall(
    String name,
    List<AbstractValue> arguments,
    Site site,
    IntFunction<Optional<JavaType>> declaredTypes) {

  public EvaluatedCall {
    arguments = List.copyOf(arguments);
  }

  public EvaluatedCall(String name, List<AbstractValue> arguments, Site site) {
    this(name, arguments, site, index -> Optional.empty());
  }
}
