package dev.eoslint.analyzer.dialect.spring.bean;

import dev.eoslint.analyzer.ir.TypeName;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A generic type as autowiring compares it.
 *
 * <p>Source: {@code GenericTypeAwareAutowireCandidateResolver} of the Spring Framework.
 *
 * @param name the qualified name of the raw type
 * @param arguments the type arguments; empty for a raw type
 */
public record BeanType(String name, List<BeanType> arguments) {

  private static final BeanType WILDCARD = raw("?");
  private static final BeanType OBJECT = raw("java.lang.Object");

  public static BeanType raw(String name) {
    return new BeanType(name, List.of());
  }

  /** Returns {@code name<Object, Object>}, as Spring Boot asks for its Kafka beans. */
  public static BeanType ofObjects(String name) {
    return new BeanType(name, List.of(OBJECT, OBJECT));
  }

  static BeanType of(TypeName written, TypeSymbol scope) {
    String name = scope.resolve(written).name();
    if (written.wildcard()
        || scope.declaration().typeParameters().contains(name)
        || Guess.TYPE_VARIABLE.matches(name)) {
      return WILDCARD;
    }
    return new BeanType(
        name + "[]".repeat(written.arrayDepth()),
        written.arguments().stream().map(argument -> of(argument, scope)).toList());
  }

  /** Returns whether the type arguments of {@code bean} fit those of this dependency. */
  boolean acceptsArgumentsOf(BeanType bean) {
    return arguments.stream().allMatch(WILDCARD::equals)
        || (arguments.size() == bean.arguments.size()
            && IntStream.range(0, arguments.size())
                .allMatch(index -> arguments.get(index).accepts(bean.arguments.get(index))));
  }

  private boolean accepts(BeanType argument) {
    return equals(WILDCARD) || (name.equals(argument.name) && acceptsArgumentsOf(argument));
  }

  /** Such a bean is a candidate for any type arguments, unless another one fits exactly. */
  boolean hasUnresolvableGenerics() {
    return arguments.isEmpty() || arguments.contains(WILDCARD);
  }
}
