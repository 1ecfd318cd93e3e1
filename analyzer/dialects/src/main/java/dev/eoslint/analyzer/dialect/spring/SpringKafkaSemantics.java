package dev.eoslint.analyzer.dialect.spring;

import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.dialect.spring.bean.SpringNames;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.dialect.spring.boot.BootPropertiesSemantics;
import dev.eoslint.analyzer.dialect.spring.boot.ConfigBuilderSemantics;
import dev.eoslint.analyzer.dialect.spring.factory.FactorySemantics;
import dev.eoslint.analyzer.dialect.spring.factory.ProducerFactories;
import dev.eoslint.analyzer.dialect.spring.factory.Serializers;
import dev.eoslint.analyzer.dialect.spring.listener.ContainerSemantics;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.jdk.ExternalValues;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.spi.ThirdPartySemantics;
import dev.eoslint.analyzer.environment.Configurations;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Optional;

/** What the classes of Spring Kafka do, each group in a class of its own. */
final class SpringKafkaSemantics implements ThirdPartySemantics {

  private final Configurations configurations;
  private final ContainerSemantics containers;
  private final List<LibrarySemantics> parts;

  SpringKafkaSemantics(
      ModuleContext module,
      SpringBeans beans,
      ProducerFactories producers,
      Serializers serializers) {
    FactCollector facts = module.facts();
    this.configurations = module.configurations();
    this.containers = new ContainerSemantics(facts);
    BootPropertiesSemantics properties = new BootPropertiesSemantics(configurations);
    this.parts =
        List.of(
            new FactorySemantics(module, beans, producers),
            new TemplateSemantics(module, serializers),
            containers,
            new AcknowledgmentSemantics(facts),
            properties,
            new ConfigBuilderSemantics(properties));
  }

  @Override
  public boolean knowsType(String qualifiedName) {
    return SpringNames.contains(qualifiedName);
  }

  @Override
  public boolean followsSubclassesOf(String qualifiedName) {
    return qualifiedName.equals(SpringTypes.TEMPLATE)
        || qualifiedName.equals(SpringTypes.DEFAULT_CONSUMER_FACTORY)
        || qualifiedName.equals(SpringTypes.DEFAULT_PRODUCER_FACTORY);
  }

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    String type = invocation.typeName();
    if (type.isEmpty()) {
      containers.noteSetter(invocation);
    }
    if (!SpringTypes.isKnown(type)) {
      return Optional.empty();
    } else if (type.equals(SpringTypes.ENVIRONMENT)) {
      return environmentProperty(invocation);
    }
    for (LibrarySemantics part : parts) {
      Optional<AbstractValue> result = part.call(invocation);
      if (result.isPresent()) {
        return result;
      }
    }
    return Optional.empty();
  }

  private Optional<AbstractValue> environmentProperty(Invocation invocation) {
    boolean reads =
        invocation.method().equals("getProperty")
            || invocation.method().equals("getRequiredProperty");
    Optional<String> name =
        invocation.argument(0).flatMap(AbstractValue::text).filter(text -> reads);
    if (name.isEmpty()) {
      return Optional.empty();
    }
    // The default comes last; before it, or alone, there can be the class to convert to.
    Optional<AbstractValue> fallback =
        invocation
            .lastArgument()
            .filter(last ->
                invocation.arguments().size() > 1
                    && last.text().filter(text -> !text.startsWith("java.")).isPresent());
    return Optional.of(
        AbstractValue.of(
            Value.oneOf(
                configurations.springEnvironment().views().stream()
                    .map(view ->
                        AbstractValue.of(view.resolve("${" + name.get() + "}", invocation.site())))
                    .map(value ->
                        fallback
                            .map(known -> ExternalValues.withDefault(value, known))
                            .orElse(value))
                    .map(AbstractValue::asValue)
                    .toList())));
  }
}
