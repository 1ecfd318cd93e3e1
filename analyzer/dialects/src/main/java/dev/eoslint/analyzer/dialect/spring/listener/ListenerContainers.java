package dev.eoslint.analyzer.dialect.spring.listener;

import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spring.bean.BeanType;
import dev.eoslint.analyzer.dialect.spring.bean.ContainerCustomizers;
import dev.eoslint.analyzer.dialect.spring.bean.MergedAnnotations;
import dev.eoslint.analyzer.dialect.spring.bean.PostProcessors;
import dev.eoslint.analyzer.dialect.spring.bean.ProfileRivals;
import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.dialect.spring.boot.BootSettings;
import dev.eoslint.analyzer.dialect.spring.delivery.ProxyAnnotations;
import dev.eoslint.analyzer.dialect.spring.factory.AutoConfiguration;
import dev.eoslint.analyzer.dialect.spring.manager.ManagerBeans;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.facts.ContainerFact;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.model.Grounds;
import dev.eoslint.analyzer.model.IgnoredSetting;
import dev.eoslint.analyzer.model.TransactionManagers;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the containers that drive a listener.
 *
 * <p>Source: {@code KafkaListenerAnnotationBeanPostProcessor} of Spring for Apache Kafka; {@code
 * KafkaAnnotationDrivenConfiguration} and {@code ConcurrentKafkaListenerContainerFactoryConfigurer}
 * of Spring Boot.
 */
record ListenerContainers(
    SpringBeans beans,
    AutoConfiguration boot,
    ContainerCustomizers customizers,
    ModuleContext module) {

  private static final String DEFAULT_FACTORY = "kafkaListenerContainerFactory";
  private static final String SHARE_FACTORY = "ShareKafkaListenerContainerFactory";
  private static final BeanType BOOT_MANAGER = BeanType.ofObjects(SpringTypes.AWARE_MANAGER);

  /**
   * The container that drives a listener.
   *
   * @param factory its factory, with the attributes of {@link ContainerSemantics}; opaque if
   *     unresolved
   * @param factoryName the name of that bean, if it is known
   * @param manager its Kafka transaction manager
   * @param batches whether it is known to pass on all records of a poll at once
   * @param unmanaged how it is made, when it certainly has no transaction manager
   * @param plainInSources whether only a property from outside the sources could give it one
   * @param bypassed the settings of a consumer factory that Boot does not give to it
   */
  record Container(
      AbstractValue factory,
      Optional<String> factoryName,
      Optional<AbstractValue> manager,
      boolean batches,
      Optional<ContainerFact> unmanaged,
      boolean plainInSources,
      List<IgnoredSetting> bypassed) {
    boolean transactional() {
      return manager.isPresent();
    }
  }

  /** Returns the factories of which the profile chooses one for {@code listener}. */
  List<SpringBeans.Bean> factoriesByProfile(Listener listener, Execution at) {
    return ProfileRivals.among(
        factoryName(listener, at).map(beans::named).orElseGet(List::of), listener.method());
  }

  /**
   * Returns the container that drives {@code listener}, from the {@code chosen} one of those if
   * there are any.
   */
  Container container(Listener listener, Optional<SpringBeans.Bean> chosen, Execution at) {
    Optional<String> name = factoryName(listener, at);
    List<SpringBeans.Bean> named =
        SpringBeans.visibleFrom(
            listener.method().owner(), name.map(beans::named).orElseGet(List::of));
    Optional<SpringBeans.Bean> bean = chosen.or(() -> SpringBeans.unique(named));
    boolean boots =
        named.isEmpty() && name.filter(DEFAULT_FACTORY::equals).isPresent() && knowsAllFactories();
    AbstractValue factory =
        boots
            ? bootFactory(at)
            : bean.map(own -> boot.beanFactory().create(own, at)).orElseGet(AbstractValue::opaque);
    new PostProcessors(beans)
        .apply(
            factory,
            name.map(it -> AbstractValue.known(it, listener.annotation().site()))
                .orElseGet(AbstractValue::opaque),
            boot.beanFactory(),
            at);
    boolean configured = at.attribute(factory, ContainerSemantics.BOOT).isPresent();
    Optional<AbstractValue> manager = managerOf(factory, at);
    boolean plainInSources =
        manager.isEmpty()
            && !isChangedLater(listener)
            && isUntouched(factory, at)
            && (!configured || bootFindsNoManager());
    boolean unmanaged =
        plainInSources && (!configured || module.configurations().springEnvironment().complete());
    return new Container(
        factory,
        name,
        manager,
        listener
            .takesBatches(at.state(), at.frame(), at.engine())
            .or(() ->
                at.attribute(factory, ContainerSemantics.BATCH).map(batch -> batch.isKnown(true)))
            .orElseGet(() ->
                configured
                    && BootSettings.listensInBatches(module.configurations().springEnvironment())),
        at.state()
            .object(factory, LibraryObject.class)
            .filter(known -> unmanaged)
            .map(known ->
                new ContainerFact(
                    bean.map(SpringBeans.Bean::site),
                    known.creation(),
                    managerFix(listener, configured))),
        plainInSources,
        boots ? bypassedSettings(at) : List.of());
  }

  /** Returns the Kafka transaction manager that a factory gives to its containers. */
  Optional<AbstractValue> managerOf(AbstractValue factory, Execution at) {
    return at.attribute(factory, ContainerSemantics.MANAGER)
        .or(() ->
            at.attribute(factory, ContainerSemantics.BOOT).flatMap(any -> managerFromBoot(at)))
        .filter(value -> SpringTypes.isKafkaAware(value, at.state()));
  }

  List<SpringBeans.Bean> ownFactories() {
    return beans.ofType(SpringTypes.declaredAs(SpringTypes.CONTAINER_FACTORY));
  }

  /** Returns Boot's factory, if the application has no other that code could be given. */
  Optional<AbstractValue> onlyBootFactory(Execution at) {
    return ownFactories().isEmpty() && knowsAllFactories()
        ? Optional.of(bootFactory(at))
        : Optional.empty();
  }

  /**
   * Returns whether a listener names no factory, and the application has none of the default name.
   */
  boolean takesBootFactory(Listener listener) {
    return listener.annotation().member("containerFactory").isEmpty()
        && beans.named(DEFAULT_FACTORY).isEmpty()
        && knowsAllFactories();
  }

  private boolean knowsAllFactories() {
    return !beans.xml().maySetUpContainers()
        && ownFactories().stream().noneMatch(other -> other.names().isEmpty());
  }

  /** Returns the gap of a verdict if the container is transactional on some paths only. */
  Grounds doubts(Listener listener, Container container, Execution at) {
    boolean setInCode = at.attribute(container.factory(), ContainerSemantics.MANAGER).isPresent();
    boolean conditional =
        setInCode
            ? container.factory().references().stream()
                .anyMatch(id -> at.state().statuses(id).contains(Management.NONE))
            : beans.candidates(BOOT_MANAGER).stream().anyMatch(beans::mayLack);
    return container.transactional() && conditional
        ? Grounds.open(
            Grounds.Doubt.LOSS_AND_DUPLICATE,
            listener.annotation().site(),
            "The container only gets its transaction manager under a condition.",
            "Give it the manager unconditionally.")
        : Grounds.NONE;
  }

  /** Returns whether the containers of {@code listener} read as members of a share group. */
  boolean isOfShareGroup(Listener listener, Execution at) {
    return SpringBeans.unique(
            SpringBeans.visibleFrom(
                listener.method().owner(),
                factoryName(listener, at).map(beans::named).orElseGet(List::of)))
        .filter(bean ->
            bean.type().simpleName().equals(SHARE_FACTORY)
                || bean.method()
                    .find(Expression.Creation.class)
                    .anyMatch(made -> made.type().simpleName().equals(SHARE_FACTORY)))
        .isPresent();
  }

  private Optional<String> factoryName(Listener listener, Execution at) {
    if (listener.annotation().member("containerFactory").isEmpty()) {
      return Optional.of(DEFAULT_FACTORY);
    }
    return listener
        .text("containerFactory", at.state(), at.frame(), at.engine())
        .flatMap(text ->
            module
                .configurations()
                .springEnvironment()
                .resolve(text, listener.annotation().site())
                .text())
        .map(name -> name.isEmpty() ? DEFAULT_FACTORY : name);
  }

  private AbstractValue bootFactory(Execution at) {
    AbstractValue factory = ContainerSemantics.bootFactory(boot.consumerFactory(at), at);
    ContainerSemantics.customize(
        factory,
        at,
        container ->
            boot.beanFactory()
                .customize(ContainerCustomizers.NAME, customizers::applies, container, at));
    return factory;
  }

  private Optional<AbstractValue> managerFromBoot(Execution at) {
    List<SpringBeans.Bean> candidates = beans.candidates(BOOT_MANAGER);
    return candidates.isEmpty() && boot.definesManager() && !isManagerOfSibling(at.frame().type())
        ? Optional.of(boot.transactionManager(at))
        : SpringBeans.unique(candidates).map(bean -> boot.beanFactory().create(bean, at));
  }

  /** Returns whether only the profiles of other applications in the module set Boot's prefix. */
  private boolean isManagerOfSibling(TypeSymbol listener) {

    return module.configurations().springEnvironment().views().stream()
        .filter(BootSettings::hasManager)
        .noneMatch(view -> beans.applications().mayRun(listener, view.profile()));
  }

  /** A bean that is declared by a general type matches only if it happens to be created early. */
  private boolean bootFindsNoManager() {
    return beans.candidates(BOOT_MANAGER).isEmpty()
        && beans.endingWith("TransactionManager").stream()
            .noneMatch(bean ->
                SpringTypes.declaredAs(SpringTypes.AWARE_MANAGER).contains(bean.type().name())
                    ? bean.isConditional()
                    : bean.method().owner().resolveName("KafkaTransactionManager").isPresent()
                        && bean.type().name().startsWith("org.springframework.transaction."));
  }

  /**
   * Returns how a listener gets into a transaction of its container, without a final period. It
   * names the factory in words, since a manager throws on one without transactions, and the sends
   * of any other factory would not join.
   */
  private String managerFix(Listener listener, boolean configuredByBoot) {
    String fix = configuredByBoot ? declareManager() : passManager();
    return ProxyAnnotations.async(listener.method()).isEmpty()
        ? fix
        : "Run the listener on its container's thread, without @Async. " + fix;
  }

  private String declareManager() {
    return "Declare a bean of exactly KafkaTransactionManager<Object, Object> on the template's transactional factory, "
        + (hasManagerBean() || !disturbsDatabase()
            ? "which Spring Boot gives to its containers"
            : "and the database's manager as the @Primary bean transactionManager");
  }

  /** Returns the fix for an own factory, which needs no bean that could displace the database's. */
  private String passManager() {
    Optional<KafkaVersion> version =
        module.dependencies().version("org.springframework.kafka:spring-kafka");
    String setter =
        version.filter(known -> !known.isMinorOrLater(KafkaVersion.of(3, 2))).isPresent()
            ? "setTransactionManager"
            : "setKafkaAwareTransactionManager";
    return (hasManagerBean()
                ? "Pass the KafkaTransactionManager bean of the template's factory to ContainerProperties.%s()"
                : "Pass a KafkaTransactionManager on the template's transactional factory to ContainerProperties.%s()")
            .formatted(setter)
        + (version.isEmpty() ? " (setTransactionManager() before 3.2)" : "");
  }

  private boolean hasManagerBean() {
    return boot.definesManager()
        || !beans.ofType(SpringTypes.declaredAs(SpringTypes.AWARE_MANAGER)).isEmpty();
  }

  /**
   * Returns whether a new bean of a manager would remove Spring Boot's for the database, or make a
   * declared one ambiguous.
   */
  private boolean disturbsDatabase() {
    List<TransactionManagers.Bean> managers =
        new ManagerBeans(beans, module).list().of(TransactionManagers.Kind.DATABASE);
    return !managers.isEmpty() && managers.stream().noneMatch(TransactionManagers.Bean::primary);
  }

  private List<IgnoredSetting> bypassedSettings(Execution at) {
    if (!beans.candidates(BeanType.ofObjects(SpringTypes.CONSUMER_FACTORY)).isEmpty()) {
      return List.of();
    }
    return SpringBeans.unique(beans.candidates(BeanType.raw(SpringTypes.CONSUMER_FACTORY)))
        .flatMap(bean -> boot.beanFactory().create(bean, at).onlyObject())
        .flatMap(module.facts()::client)
        .stream()
        .flatMap(factory -> factory.configs().get(0).settings().stream())
        .map(setting ->
            new IgnoredSetting(
                setting,
                "The listener uses Spring Boot's container factory, which only takes a"
                    + " ConsumerFactory<Object, Object> bean.",
                false))
        .toList();
  }

  /** Retry topics and post-processors have containers of their own or change the one at hand. */
  private static boolean isChangedLater(Listener listener) {
    return listener.annotation().member("containerPostProcessor").isPresent()
        || !MergedAnnotations.on(listener.method(), SpringTypes.RETRYABLE_TOPIC).isEmpty();
  }

  private static boolean isUntouched(AbstractValue factory, Execution at) {
    return Stream.concat(
            Stream.of(factory), at.attribute(factory, ContainerSemantics.PROPERTIES).stream())
        .allMatch(object -> ContainerSemantics.isUntouched(object, at));
  }
}
