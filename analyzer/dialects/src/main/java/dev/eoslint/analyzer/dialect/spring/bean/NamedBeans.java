package dev.eoslint.analyzer.dialect.spring.bean;

import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.ThirdPartySemantics;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import java.util.Optional;

/**
 * Gives {@code getBean("name")} the object that an injection would get.
 *
 * <p>Source: {@code BeanFactory} of the Spring Framework.
 */
public record NamedBeans(BeanFactory factory) implements ThirdPartySemantics {

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    if (!call.method().equals("getBean")
        || !call.typeName().startsWith("org.springframework.")
        || !LibraryName.BEAN_CONTAINER.matches(call.typeName())) {
      return Optional.empty();
    }
    return call.argument(0)
        .flatMap(AbstractValue::text)
        .flatMap(name -> factory.named(name, call.frame().type(), Execution.of(call)));
  }
}
