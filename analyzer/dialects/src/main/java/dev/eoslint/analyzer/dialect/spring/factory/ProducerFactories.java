package dev.eoslint.analyzer.dialect.spring.factory;

import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Environments;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionalIdentity;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The producer factories of an application, and the transaction id prefixes that they end up using.
 *
 * <p>A factory is created anew in each execution, while any bean can change or override its prefix.
 * So the identities are settled after all code has run.
 *
 * <p>Source: {@code DefaultKafkaProducerFactory}, {@code KafkaTemplate} and {@code
 * KafkaTransactionManager} of Spring for Apache Kafka.
 */
public final class ProducerFactories {

  static final String TRANSACTIONAL_ID = "transactional.id";

  private final Map<Key, ProducerFactoryUsage> byKey = new LinkedHashMap<>();
  private final Map<ClientFact, ProducerFactoryUsage> byFact = new LinkedHashMap<>();
  private final Set<ListenerIds.Listener> unattributedListeners = new HashSet<>();
  private final Set<Site> attributedModes = new HashSet<>();
  private final FactCollector facts;
  private boolean unattributedPrefix;
  private boolean unattributedSend;

  /** A helper method can create the factories of several beans. */
  private record Key(Site creation, Optional<MethodSymbol> bean) {}

  public ProducerFactories(FactCollector facts) {
    this.facts = facts;
  }

  static Optional<MethodSymbol> beanAround(Frame frame) {
    return frame.entered().stream()
        .filter(method -> method.declaration().hasAnnotation("Bean"))
        .reduce((outer, inner) -> inner);
  }

  /** A factory takes a {@code transactional.id} in its map as the prefix. */
  static List<TransactionalIdentity> identitiesIn(List<ClientConfig> configs) {
    return configs.stream()
        .flatMap(config -> config.lastSetting(TRANSACTIONAL_ID).stream())
        .map(setting -> new TransactionalIdentity(setting.value(), setting.site(), true))
        .toList();
  }

  void register(ClientFact factory, Optional<MethodSymbol> bean) {
    bean.ifPresent(method -> factory.belongsToBean(method.declaration().name()));
    factory.replaceIdentities(identitiesIn(factory.configs()));
    byFact.put(
        factory,
        byKey.computeIfAbsent(
            new Key(factory.creation(), bean), key -> new ProducerFactoryUsage(bean)));
  }

  /** Returns the factory that {@code value} is, or that it holds as a template or manager. */
  public Optional<ClientFact> of(AbstractValue value, Execution at) {
    return at.attribute(value, SpringTypes.FACTORY_ATTRIBUTE)
        .orElse(value)
        .onlyObject()
        .flatMap(facts::client)
        .filter(byFact::containsKey);
  }

  /** Returns the factories of all executions. */
  public List<ClientFact> all() {
    return List.copyOf(byFact.keySet());
  }

  /** Returns what all executions did with a factory that {@link #of} has returned. */
  public ProducerFactoryUsage usage(ClientFact factory) {
    return Objects.requireNonNull(byFact.get(factory));
  }

  /** Records that a container begins transactions, on an unknown factory if there is none. */
  public void addListener(Optional<ClientFact> factory, ListenerIds.Listener listener) {
    factory.ifPresentOrElse(
        known -> usage(known).add(listener), () -> unattributedListeners.add(listener));
  }

  /** Records that a setter of {@link ContainerModes} is called on a known container factory. */
  void addAttributedMode(Site setter) {
    attributedModes.add(setter);
  }

  /** Records that a prefix is set on an object that could be any of the factories. */
  void addUnattributedPrefix() {
    unattributedPrefix = true;
  }

  /** Records that a template with an unknown factory sends outside a container's transaction. */
  void addUnattributedSend() {
    unattributedSend = true;
  }

  /** Returns whether {@code factory} has a prefix on every path and in every profile. */
  boolean isTransactional(ClientFact factory) {
    return factory.configs().stream()
        .allMatch(config ->
            config
                .lastSetting(TRANSACTIONAL_ID)
                .filter(id -> !id.conditional())
                .filter(id -> isPresent(id.value()))
                .isPresent());
  }

  private static boolean isPresent(Value prefix) {
    return prefix instanceof Value.External external
        ? external.defaultValue().map(ProducerFactories::isPresent).orElse(true)
        : !(prefix instanceof Value.Unknown || prefix instanceof Value.OneOf)
            && prefix.text().filter(String::isBlank).isEmpty();
  }

  /** Returns whether nothing can give {@code factory} a prefix. Valid after {@link #settle}. */
  boolean isNonTransactional(ClientFact factory) {
    return !unattributedPrefix
        && factory.configs().stream()
            .allMatch(config -> config.complete() && !config.mentions(TRANSACTIONAL_ID));
  }

  /**
   * Returns the profile for production in which {@code factory} has no prefix, if only the stages
   * before production give it one.
   */
  Optional<String> productionWithoutPrefix(ClientFact factory) {
    List<ClientConfig> with =
        factory.configs().stream().filter(config -> config.mentions(TRANSACTIONAL_ID)).toList();
    boolean onlyInStages =
        !with.isEmpty()
            && with.stream()
                .allMatch(config ->
                    config
                        .profile()
                        .filter(
                            name -> Environments.isStage(name) && !Environments.isProduction(name))
                        .isPresent());
    return factory.configs().stream()
        .filter(config -> onlyInStages && !unattributedPrefix)
        .filter(config -> config.complete() && !with.contains(config))
        .flatMap(config -> config.profile().stream())
        .filter(Environments::isProduction)
        .findFirst();
  }

  /**
   * Gives each factory the identities that it uses. A container whose factory is unknown needs one
   * with a prefix, so it counts for such a factory if that is the only one. That spares the prefix
   * a finding, but does not pass it.
   */
  public void settle(ModuleContext module) {
    SpringEnvironment environment = module.configurations().springEnvironment();
    ListenerIds ids = ListenerIds.of(module, attributedModes);
    List<ProducerFactoryUsage> transactional =
        all().stream().filter(this::isTransactional).map(this::usage).distinct().toList();
    for (ProducerFactoryUsage usage : transactional) {
      unattributedListeners.forEach(
          listener -> usage.addUntraced(listener, transactional.size() == 1));
    }
    byFact.forEach((factory, usage) -> usage.settle(factory, environment, ids, unattributedSend));
  }
}
