package dev.eoslint.analyzer.dialect.spring.factory;

import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.spring.bean.BeanFactory;
import dev.eoslint.analyzer.dialect.spring.bean.ConditionalBeans;
import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Runs the beans that configure the {@code StreamsBuilderFactoryBean}s which Spring creates. The
 * dialect of Kafka Streams follows what they change.
 *
 * <p>Source: {@code KafkaStreamsDefaultConfiguration}, {@code AbstractKafkaStreamsBinderProcessor}.
 */
public final class StreamsConfigurers {

  /** Attribute of the factory bean that a configurer gets which exists under all conditions. */
  public static final String ALWAYS = "always configured";

  private static final String FACTORY = SpringTypes.KAFKA + "config.StreamsBuilderFactoryBean";
  private static final List<String> TYPES =
      List.of("StreamsBuilderFactoryBeanConfigurer", "StreamsBuilderFactoryBeanCustomizer");

  private StreamsConfigurers() {}

  /** Runs each configurer in an execution of its own. */
  public static void run(
      SpringBeans beans, BeanFactory beanFactory, FactCollector facts, Engine engine) {
    for (String name : TYPES) {
      if (!beans.mentions(name)) {
        continue;
      }
      for (SpringBeans.Bean bean : beans.ofType(types(name))) {
        facts.startExecution(Optional.empty());
        Execution at = Execution.start(bean.method().owner(), engine).atStartup();
        configure(beanFactory.create(bean, at), !bean.isConditional(), at);
      }
      for (TypeSymbol type : beans.components(name)) {
        facts.startExecution(Optional.empty());
        Execution at = Execution.start(type, engine).atStartup();
        boolean always =
            type.methods("configure", 1).stream().noneMatch(ConditionalBeans::isConditional);
        configure(engine.singleton(type, at.state()), always, at);
      }
    }
  }

  private static Set<String> types(String name) {
    return Set.of(
        SpringTypes.KAFKA + "config." + name,
        "org.springframework.boot.autoconfigure.kafka." + name);
  }

  private static void configure(AbstractValue configurer, boolean always, Execution at) {
    AbstractValue factory =
        at.state()
            .reference(
                SpringTypes.provided(
                    JavaType.library(FACTORY),
                    always ? Map.of(ALWAYS, AbstractValue.opaque()) : Map.of()));
    // A class may also implement getOrder(), so that its one method has to be picked by name.
    Optional<MethodSymbol> method =
        at.state()
            .object(configurer, HeapObject.Instance.class)
            .flatMap(object -> object.type().methods("configure", 1).stream().findFirst());
    if (method.isPresent()) {
      at.engine()
          .invoke(
              method.get(),
              configurer,
              List.of(factory),
              at.state(),
              at.frame(),
              method.get().declaration().nameSite());
    } else {
      at.apply(configurer, factory);
    }
  }
}
