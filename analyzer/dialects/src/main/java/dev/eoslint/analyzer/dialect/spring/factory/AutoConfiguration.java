package dev.eoslint.analyzer.dialect.spring.factory;

import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.spring.bean.BeanFactory;
import dev.eoslint.analyzer.dialect.spring.bean.BeanType;
import dev.eoslint.analyzer.dialect.spring.bean.BootApplications;
import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.dialect.spring.boot.BootSettings;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.environment.Configurations;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionalIdentity;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The Kafka beans that Spring Boot defines unless the application does.
 *
 * <p>Source: {@code KafkaAutoConfiguration} of Spring Boot.
 */
public final class AutoConfiguration {

  /** The simple name of the callbacks that change Boot's producer factory. */
  public static final String PRODUCER_CUSTOMIZER = "DefaultKafkaProducerFactoryCustomizer";

  private final SpringBeans beans;
  private final BeanFactory beanFactory;
  private final Configurations configurations;
  private final ProducerFactories producers;
  private final FactCollector facts;
  private Optional<ClientFact> producer = Optional.empty();
  private Optional<ClientFact> consumer = Optional.empty();

  public AutoConfiguration(
      SpringBeans beans,
      Configurations configurations,
      ProducerFactories producers,
      FactCollector facts) {
    this.beans = beans;
    this.configurations = configurations;
    this.producers = producers;
    this.facts = facts;
    this.beanFactory = new BeanFactory(beans, configurations, this::provide, facts);
  }

  /** Returns the factory of all beans: the application's and Boot's. */
  public BeanFactory beanFactory() {
    return beanFactory;
  }

  public BootApplications applications() {
    return beans.applications();
  }

  private Optional<AbstractValue> provide(String type, Execution at) {
    return switch (type) {
      case SpringTypes.PRODUCER_FACTORY, SpringTypes.DEFAULT_PRODUCER_FACTORY ->
          Optional.of(producerFactory(at));
      case SpringTypes.CONSUMER_FACTORY, SpringTypes.DEFAULT_CONSUMER_FACTORY ->
          Optional.of(consumerFactory(at));
      case SpringTypes.TEMPLATE, SpringTypes.OPERATIONS ->
          Optional.of(at.singleton(SpringTypes.TEMPLATE, () -> template(at)));
      case SpringTypes.MANAGER, SpringTypes.AWARE_MANAGER -> Optional.of(transactionManager(at));
      default ->
          SpringTypes.isBootProperties(type)
                  || SpringTypes.isBootConfigurer(type)
                  || type.equals(SpringTypes.ENVIRONMENT)
              ? Optional.of(allocate(type, Map.of(), at))
              : Optional.empty();
    };
  }

  /** Returns whether Boot defines its transaction manager in any profile. */
  public boolean definesManager() {
    return BootSettings.hasManager(configurations.springEnvironment())
        && beans
            .perApplication()
            .anyMatch(own -> own.ofType(Set.of(SpringTypes.MANAGER)).isEmpty());
  }

  /** Returns Boot's {@code kafkaTransactionManager}. */
  public AbstractValue transactionManager(Execution at) {
    return at.singleton(SpringTypes.MANAGER, () -> withProducerFactory(SpringTypes.MANAGER, at));
  }

  private AbstractValue template(Execution at) {
    AbstractValue template = withProducerFactory(SpringTypes.TEMPLATE, at);
    for (TransactionalIdentity prefix :
        BootSettings.identitiesOfTemplate(configurations.springEnvironment())) {
      at.setAttribute(template, PrefixSemantics.OWN_PREFIX, AbstractValue.of(prefix.value()));
      producers
          .of(template, at)
          .ifPresent(factory -> producers.usage(factory).addTemplatePrefix(prefix));
    }
    return template;
  }

  private AbstractValue withProducerFactory(String type, Execution at) {
    return allocate(type, Map.of(SpringTypes.FACTORY_ATTRIBUTE, producerFactory(at)), at);
  }

  /** Returns the producer factory of the application, or else Boot's. */
  public AbstractValue producerFactory(Execution at) {
    List<SpringBeans.Bean> own =
        beans.seenBy(at.frame().type()).candidates(BeanType.raw(SpringTypes.PRODUCER_FACTORY));
    return own.isEmpty()
        ? at.singleton(SpringTypes.PRODUCER_FACTORY, () -> bootProducerFactory(at))
        : unique(own, at);
  }

  private AbstractValue bootProducerFactory(Execution at) {
    AbstractValue.Reference factory = allocate(SpringTypes.DEFAULT_PRODUCER_FACTORY, Map.of(), at);
    beans.xml().producers().ifPresent(site -> facts.attach(factory.id(), definedInXml(site)));
    boolean first = producer.isEmpty();
    Optional<ClientFact> fact = producer();
    fact.ifPresent(known -> facts.attach(factory.id(), known));
    if (fact.isEmpty() && hasOnlyDefaults()) {
      at.setAttribute(factory, SpringTypes.DEFAULTS_ATTRIBUTE, AbstractValue.opaque());
    }
    if (first && fact.isPresent() && !beanFactory.customize(PRODUCER_CUSTOMIZER, factory, at)) {
      Overrides.UNKNOWN.applyTo(fact.get());
    }
    return factory;
  }

  /**
   * A producer that no line configures has no place in the model, but it still writes its topics.
   */
  private boolean hasOnlyDefaults() {
    return beans.xml().producers().isEmpty()
        && configurations.springEnvironment().complete()
        && !configurations.hasUnreadPropertySources()
        && beans.unreadKafkaImport().isEmpty()
        && !beans.mentions(PRODUCER_CUSTOMIZER, "setTransactionIdPrefix", "executeInTransaction");
  }

  /** This producer does not join the model, so no rule on ids or settings rests on it. */
  private ClientFact definedInXml(Site site) {
    ClientFact unread = client(site, List.of(ClientConfig.unknown(ClientRole.PRODUCER)));
    if (beans.xml().mayBeTransactional()) {
      unread.addIdentity(new TransactionalIdentity(Value.unknown(site), site, true));
    }
    return unread;
  }

  /** Returns the producer of Boot's factory, if Boot defines one and anything configures it. */
  public Optional<ClientFact> producer() {
    if (producer.isEmpty() && beans.xml().producers().isEmpty()) {
      SpringEnvironment environment = configurations.springEnvironment();
      List<ClientConfig> configs = withOtherSources(BootSettings.producers(environment));
      producer =
          ProducerFactories.identitiesIn(configs).stream()
              .map(TransactionalIdentity::site)
              .findFirst()
              .or(() -> BootSettings.producerSite(environment))
              .or(() -> BootSettings.firstSite(environment))
              .filter(site ->
                  beans
                      .perApplication()
                      .anyMatch(own ->
                          own.candidates(BeanType.raw(SpringTypes.PRODUCER_FACTORY)).isEmpty()))
              .map(site -> client(site, configs));
      producer.ifPresent(fact -> producers.register(fact, Optional.empty()));
    }
    return producer;
  }

  /**
   * Returns the consumer factory of Boot's container factory. Boot asks for {@code
   * ConsumerFactory<Object, Object>} and builds one from its properties if no bean matches.
   */
  public AbstractValue consumerFactory(Execution at) {
    List<SpringBeans.Bean> own =
        beans
            .seenBy(at.frame().type())
            .candidates(BeanType.ofObjects(SpringTypes.CONSUMER_FACTORY));
    return own.isEmpty()
        ? at.singleton(SpringTypes.CONSUMER_FACTORY, () -> bootConsumerFactory(at))
        : unique(own, at);
  }

  private AbstractValue bootConsumerFactory(Execution at) {
    AbstractValue.Reference factory = allocate(SpringTypes.DEFAULT_CONSUMER_FACTORY, Map.of(), at);
    boolean first = consumer.isEmpty();
    ClientFact fact =
        consumer.orElseGet(() ->
            client(
                at.frame().type().declaration().nameSite(),
                beans.xml().mayDefineConsumers()
                    ? List.of(ClientConfig.unknown(ClientRole.CONSUMER))
                    : withOtherSources(
                        BootSettings.consumers(configurations.springEnvironment()))));
    consumer = Optional.of(fact);
    facts.attach(factory.id(), fact);
    boolean isBean = beans.candidates(BeanType.raw(SpringTypes.CONSUMER_FACTORY)).isEmpty();
    if (first
        && isBean
        && !beanFactory.customize("DefaultKafkaConsumerFactoryCustomizer", factory, at)) {
      Overrides.UNKNOWN.applyTo(fact);
    }
    return factory;
  }

  /** A key may be set in a property source that is not read. */
  private List<ClientConfig> withOtherSources(List<ClientConfig> configs) {
    return configurations.hasUnreadPropertySources()
        ? configs.stream().map(ClientConfig::asIncomplete).toList()
        : configs;
  }

  /** Returns whether code or a listener has asked for Boot's consumer factory. */
  boolean providedConsumers() {
    return consumer.isPresent();
  }

  /** Returns whether {@code factory} is the consumer factory that Boot builds. */
  public boolean created(ClientFact factory) {
    return consumer.filter(factory::equals).isPresent();
  }

  private AbstractValue unique(List<SpringBeans.Bean> candidates, Execution at) {
    return SpringBeans.unique(SpringBeans.visibleFrom(at.frame().type(), candidates))
        .map(bean -> beanFactory.create(bean, at))
        .orElseGet(AbstractValue::opaque);
  }

  static ClientFact client(Site site, List<ClientConfig> configs) {
    return new ClientFact(site, Framework.SPRING_KAFKA, configs);
  }

  private static AbstractValue.Reference allocate(
      String type, Map<String, AbstractValue> attributes, Execution at) {
    return at.state().reference(SpringTypes.provided(JavaType.library(type), attributes));
  }
}
