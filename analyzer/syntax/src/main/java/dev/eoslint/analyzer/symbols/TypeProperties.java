package dev.eoslint.analyzer.symbols;

import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.names.BeanProperties;
import dev.eoslint.analyzer.knowledge.names.Words;
import java.util.stream.Stream;

/** The names of the properties that mappers and serializers see in a class. */
public final class TypeProperties {
  private TypeProperties() {}

  /** Returns those that the sources, a schema, generated code or a jar show. */
  public static Stream<String> of(JavaType type) {
    return type.declaration().stream()
        .flatMap(own -> own.ancestry().stream())
        .map(TypeSymbol::declaration)
        .flatMap(owner ->
            Stream.concat(
                owner.fields().stream().filter(field -> !field.isStatic()).map(Variable::name),
                owner.methods().stream()
                    .filter(method -> method.parameters().isEmpty())
                    .map(Method::name)
                    .flatMap(name -> BeanProperties.ofGetter(name).stream())))
        .distinct();
  }

  /**
   * Returns whether there is such a property. A generator makes {@code eventId} of {@code
   * event_id}.
   */
  public static boolean has(JavaType type, String property) {
    return of(type).map(Words::joined).anyMatch(Words.joined(property)::equals);
  }
}
