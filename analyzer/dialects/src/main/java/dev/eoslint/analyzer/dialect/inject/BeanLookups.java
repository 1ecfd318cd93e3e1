package dev.eoslint.analyzer.dialect.inject;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.ThirdPartySemantics;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Beans that code asks a container for by their class.
 *
 * <p>Sources: {@code BeanFactory} of Spring, {@code BeanLocator} of Micronaut, {@code Injector} of
 * Guice, and {@code Instance} of CDI.
 */
final class BeanLookups implements ThirdPartySemantics {

  /** What each method wraps the bean in, up to its last type argument. */
  private static final Map<String, String> RESULTS =
      Map.of(
          "getBean", "",
          "createBean", "",
          "getInstance", "",
          "findBean", "java.util.Optional",
          "getBeanProvider", "org.springframework.beans.factory.ObjectProvider",
          "select", "jakarta.enterprise.inject.Instance",
          "getBeansOfType", "java.util.Collection");

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    String wrapper = RESULTS.get(call.method());
    if (wrapper == null || !LibraryName.BEAN_CONTAINER.matches(call.typeName())) {
      return Optional.empty();
    }
    return call.arguments().stream()
        .flatMap(argument -> classGivenBy(argument, call.frame().type()).stream())
        .filter(type -> type.symbol().isPresent() || isClassName(type))
        .findFirst()
        .map(bean -> wrapped(bean, wrapper, call))
        .map(type -> call.engine().materialise(AbstractValue.opaque(), type, call.state()));
  }

  /**
   * Returns the class of a literal, or the bound of an unknown {@code Class<? extends Handler>}.
   */
  private static Optional<JavaType> classGivenBy(AbstractValue argument, TypeSymbol in) {
    return argument
        .text()
        .map(name -> classNamed(name, in))
        .or(() ->
            argument
                .typeIfOpaque()
                .filter(type -> type.is("java.lang.Class"))
                .flatMap(type -> type.arguments().stream().findFirst())
                .filter(bound -> bound.symbol().isPresent()));
  }

  /** A class that shares the file of another is only found by its simple name. */
  private static JavaType classNamed(String name, TypeSymbol in) {
    JavaType type = in.named(name);
    return in.resolveName(type.simpleName()).filter(near -> near.is(name)).orElse(type);
  }

  /** The name of a bean is a text too. */
  private static boolean isClassName(JavaType type) {
    return type.name().contains(".")
        && !type.simpleName().isEmpty()
        && Character.isUpperCase(type.simpleName().charAt(0));
  }

  private static JavaType wrapped(JavaType bean, String wrapper, Invocation call) {
    if (call.method().equals("getBeansOfType")
        && call.typeName().startsWith("org.springframework.")) {
      return JavaType.library("java.util.Map")
          .withArguments(List.of(JavaType.library("java.lang.String"), bean));
    }
    return wrapper.isEmpty() ? bean : JavaType.library(wrapper).withArguments(List.of(bean));
  }
}
