package dev.eoslint.analyzer.dialect.spring.factory;

import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.dialect.spring.boot.BootSettings;
import dev.eoslint.analyzer.dialect.spring.boot.ProfileMaps;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.UnusedObjects;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.environment.Configurations;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.ConfigView;
import dev.eoslint.analyzer.facts.ConsumerFactoryFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** {@code DefaultKafkaProducerFactory} and {@code DefaultKafkaConsumerFactory}. */
public final class FactorySemantics implements LibrarySemantics {

  private final Configurations configurations;
  private final ProducerFactories producers;
  private final FactCollector facts;
  private final FactoryClients clients;

  public FactorySemantics(ModuleContext module, SpringBeans beans, ProducerFactories producers) {
    this.configurations = module.configurations();
    this.producers = producers;
    this.facts = module.facts();
    this.clients = new FactoryClients(producers, module, new TemplateGuards(beans));
  }

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    if (invocation.creates(SpringTypes.DEFAULT_PRODUCER_FACTORY)) {
      return Optional.of(createProducerFactory(invocation));
    } else if (invocation.creates(SpringTypes.DEFAULT_CONSUMER_FACTORY)) {
      AbstractValue.Reference factory = allocate(invocation);
      ClientFact fact = fact(ClientRole.CONSUMER, invocation);
      facts.see(new ConsumerFactoryFact(fact));
      facts.attach(factory.id(), fact);
      attachToSubclass(fact, invocation);
      return Optional.of(factory);
    }
    if (invocation.method().equals("updateConfigs")) {
      Overrides overrides = Overrides.of(invocation.argumentOrOpaque(0), invocation.state());
      if (overrides.complete()) {
        facts.see(new UnappliedChanges.Update(invocation.site(), overrides.settings()));
      }
    }
    Optional<ClientFact> factory =
        invocation.receiver().flatMap(AbstractValue::onlyObject).flatMap(facts::client);
    return clients
        .call(invocation, factory)
        .or(() -> factory.flatMap(known -> onFactory(known, invocation)));
  }

  private Optional<AbstractValue> onFactory(ClientFact factory, Invocation invocation) {
    switch (invocation.method()) {
      case "getConfigurationProperties" -> {
        ConfigMap map = ProfileMaps.of(factory.configs(), invocation.site());
        // A producer factory takes the id out of its map, as the prefix.
        boolean produces =
            factory.configs().stream().anyMatch(config -> config.role() == ClientRole.PRODUCER);
        return Optional.of(
            invocation
                .state()
                .reference(produces ? map.without(ProducerFactories.TRANSACTIONAL_ID) : map));
      }
      case "updateConfigs" -> update(factory, invocation);
      case "removeConfig" -> Overrides.UNKNOWN.applyTo(factory);
      default -> {
        return Optional.empty();
      }
    }
    return Optional.of(AbstractValue.opaque());
  }

  private void update(ClientFact factory, Invocation invocation) {
    Overrides overrides = Overrides.of(invocation.argumentOrOpaque(0), invocation.state());
    (invocation.frame().conditions().isEmpty() ? overrides : overrides.conditional())
        .applyTo(factory);
    if (overrides.settings().stream()
        .anyMatch(setting -> setting.key().equals(ProducerFactories.TRANSACTIONAL_ID))) {
      factory.replaceIdentities(ProducerFactories.identitiesIn(factory.configs()));
    }
  }

  private AbstractValue createProducerFactory(Invocation invocation) {
    ClientFact fact = fact(ClientRole.PRODUCER, invocation);

    producers.register(fact, ProducerFactories.beanAround(invocation.frame()));
    attachToSubclass(fact, invocation);
    AbstractValue.Reference factory = allocate(invocation);
    facts.createdIn(factory.id(), invocation.frame());
    if (UnusedObjects.isOnlyConfigured(invocation.site(), invocation.frame())) {
      facts.attach(factory.id(), fact);
    } else {
      facts.addProducer(factory.id(), fact);
    }
    return factory;
  }

  /** A subclass is the factory, and can add settings where it overrides how clients are made. */
  private void attachToSubclass(ClientFact fact, Invocation creation) {
    TypeSymbol type = creation.frame().type();
    if (creation.frame().method().filter(method -> method.declaration().isConstructor()).isEmpty()
        || type.superTypes().stream().noneMatch(parent -> creation.isOn(parent.name()))) {
      return;
    }
    creation.frame().self().onlyObject().ifPresent(self -> facts.attach(self, fact));
    new FactorySubclass(type, configurations).applyTo(fact);
  }

  private ClientFact fact(ClientRole role, Invocation invocation) {
    boolean consumer = role == ClientRole.CONSUMER;
    ClientConfig config =
        ConfigView.of(
            role,
            invocation.argumentOrOpaque(0),
            invocation.state(),
            consumer ? List.of(BootSettings.CONTAINER_AUTO_COMMIT) : List.of());
    return new ClientFact(
        invocation.site(),
        Framework.SPRING_KAFKA,
        invocation.frame().path(),
        Optional.empty(),
        ProfileMaps.split(config, configurations.springEnvironment()));
  }

  private static AbstractValue.Reference allocate(Invocation creation) {
    return creation.newObject(creation.typeName(), Map.of());
  }
}
