package dev.eoslint.analyzer.dialect.spring.listener;

import dev.eoslint.analyzer.dialect.inject.AnnotationValue;
import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.spi.ClassPathHint;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.dialect.spring.bean.UnreadSetup;
import dev.eoslint.analyzer.dialect.spring.boot.BootSettings;
import dev.eoslint.analyzer.dialect.spring.factory.AutoConfiguration;
import dev.eoslint.analyzer.dialect.spring.factory.Overrides;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.environment.Configurations;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.IgnoredSetting;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.UnreadInput;
import dev.eoslint.analyzer.model.Value;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeSet;

/** Describes the consumer of a listener: its factory's settings, the overrides and the topics. */
final class ListenerConsumers {

  private final Configurations configurations;
  private final AutoConfiguration boot;
  private final FactCollector facts;
  private final ListenerTopics topics;

  private final ClassPathHint hint;
  private final boolean leavesAutoCommit;

  ListenerConsumers(ModuleContext module, SpringBeans beans, AutoConfiguration boot) {
    this.topics = new ListenerTopics(beans, boot.beanFactory(), module.configurations());
    this.configurations = module.configurations();
    this.boot = boot;
    this.facts = module.facts();
    this.hint = new ClassPathHint(module);
    this.leavesAutoCommit =
        module
            .dependencies()
            .version("org.springframework.kafka:spring-kafka")
            .filter(version -> !version.isMinorOrLater(KafkaVersion.of(2, 3)))
            .isPresent();
  }

  /**
   * Returns the consumer of a listener.
   *
   * @param ofShareGroup whether it is a share consumer, which has none of the settings of the main
   *     checks and whose container opens no transaction
   */
  ClientFact of(
      Listener listener,
      ListenerContainers.Container container,
      boolean ofShareGroup,
      Execution at) {
    Optional<ClientFact> factory =
        at.attribute(container.factory(), ContainerSemantics.CONSUMERS)
            .flatMap(AbstractValue::onlyObject)
            .flatMap(facts::client);
    if (factory.isEmpty() && !ofShareGroup) {
      facts.addGap(unresolved(listener, container, at));
      unreadInput(listener, container, at).ifPresent(facts::see);
    }
    List<IgnoredSetting> ignored = new ArrayList<>(lostProperties(container, at));
    ignored.addAll(container.bypassed());
    ClientFact consumer =
        new ClientFact(
            factory
                .filter(own -> !boot.created(own))
                .map(ClientFact::creation)
                .orElse(listener.main().annotation().site()),
            Framework.SPRING_KAFKA,
            factory
                .map(known -> relevantProfiles(ownProfiles(known.configs(), listener), container))
                .orElseGet(() -> List.of(ClientConfig.unknown(ClientRole.CONSUMER)))
                .stream()
                .map(config -> inContainer(config).withIgnored(ignored))
                .toList());
    annotationProperties(listener, at).applyTo(consumer);
    at.attribute(container.factory(), ContainerSemantics.CONSUMER_OVERRIDES)
        .ifPresent(map -> Overrides.of(map, at.state()).applyTo(consumer));
    consumer.markReading();
    if (seeks(listener)) {
      consumer.markKeepingPositions();
    }
    topics
        .names(listener, at)
        .map(topic ->
            listener.retried().isPresent() ? DeadLetterHandlers.topicOf(listener, topic) : topic)
        .forEach(consumer::addTopic);
    topics.patterns(listener, at).forEach(consumer::addTopicPattern);
    return consumer;
  }

  /** Returns the consumer of a container that code builds on {@code factory}. */
  ClientFact of(ClientFact factory, Overrides overrides, List<Value> names) {
    ClientFact consumer =
        new ClientFact(
            factory.creation(),
            Framework.SPRING_KAFKA,
            factory.configs().stream().map(this::inContainer).toList());
    overrides.applyTo(consumer);
    consumer.markReading();
    names.forEach(consumer::addTopic);
    return consumer;
  }

  /** Returns the string of an attribute with its placeholders resolved. */
  Value resolve(AnnotationValue attribute, Execution at) {
    return topics.written(attribute, at);
  }

  /** Before Spring Kafka 2.3, a container does not turn auto-commit off. */
  private ClientConfig inContainer(ClientConfig config) {
    return leavesAutoCommit ? BootSettings.withoutContainer(config) : config;
  }

  private CoverageGap unresolved(
      Listener listener, ListenerContainers.Container container, Execution at) {
    String missing =
        at.state().object(container.factory(), HeapObject.LibraryObject.class).isPresent()
            ? "consumer factory"
            : "container factory";
    return new CoverageGap(
        listener.annotation().site(),
        CoverageGap.Kind.UNRESOLVED_FACTORY,
        "The settings of listener '%s' were not checked: its %s is missing or ambiguous."
            .formatted(listener.method().displayName(), missing),
        "Include the module that defines the %s, or review its settings manually."
            .formatted(missing),
        hint.forSetup(listener.method().owner().qualifiedName()));
  }

  /** Returns the class that hides the settings of a listener, or else its container factory. */
  private static Optional<UnreadInput> unreadInput(
      Listener listener, ListenerContainers.Container container, Execution at) {
    Site place = listener.annotation().site();
    AbstractValue unknown =
        at.attribute(container.factory(), ContainerSemantics.CONSUMERS).orElse(container.factory());
    return new UnreadSetup(listener.method().owner().project())
        .of(unknown, UnreadInput.Kind.CONSUMER_SETUP, place)
        .or(() ->
            container
                .factoryName()
                .map(name -> new UnreadInput(place, UnreadInput.Kind.CONTAINER_FACTORY, name)));
  }

  private List<ClientConfig> ownProfiles(List<ClientConfig> configs, Listener listener) {
    List<ClientConfig> own =
        configs.stream()
            .filter(config -> boot.applications().mayRun(listener.bean(), config.profile()))
            .toList();
    return own.isEmpty() ? configs : own;
  }

  /** A container that Boot makes transactional is so only in the profiles that set a prefix. */
  private List<ClientConfig> relevantProfiles(
      List<ClientConfig> configs, ListenerContainers.Container container) {
    return container.transactional()
        ? BootSettings.inTransactionalProfiles(configs, configurations.springEnvironment())
        : configs;
  }

  private static List<IgnoredSetting> lostProperties(
      ListenerContainers.Container container, Execution at) {
    return at.attribute(container.factory(), ContainerSemantics.LOST_PROPERTIES).stream()
        .flatMap(map -> Overrides.of(map, at.state()).settings().stream())
        .map(setting ->
            new IgnoredSetting(
                setting,
                "A container factory does not pass its consumer properties on to its"
                    + " containers.",
                true))
        .toList();
  }

  private Overrides annotationProperties(Listener listener, Execution at) {
    List<Setting> settings = new ArrayList<>();
    boolean complete = true;
    for (AnnotationValue element : listener.annotation().elements("properties")) {
      Optional<Properties> properties =
          topics
              .written(element, at)
              .text()
              .filter(text -> isPlaceholder(element))
              .or(() -> element.text(at.state(), at.frame(), at.engine()))
              .flatMap(ListenerConsumers::parse);
      complete &= properties.isPresent();
      Properties known = properties.orElseGet(Properties::new);
      for (String key : new TreeSet<>(known.stringPropertyNames())) {
        settings.add(
            new Setting(
                key,
                configurations
                    .springEnvironment()
                    .resolve(known.getProperty(key).strip(), element.site()),
                element.site(),
                key,
                false));
      }
    }
    randomGroup(listener, at).ifPresent(settings::add);
    return new Overrides(settings, complete);
  }

  /** A stable group decides nothing, and would split listeners that share all other settings. */
  private Optional<Setting> randomGroup(Listener listener, Execution at) {
    return listener.annotation().elements("groupId").stream()
        .map(group ->
            new Setting("group.id", topics.written(group, at), group.site(), "groupId", false))
        .filter(group -> group.value().hasPart(Value.Random.class))
        .findFirst();
  }

  private static boolean isPlaceholder(AnnotationValue element) {
    return element.text().filter(text -> text.startsWith("${")).isPresent();
  }

  /** Returns nothing if an expression hides the keys, or if an escape is malformed. */
  private static Optional<Properties> parse(String text) {
    Properties properties = new Properties();
    try {
      properties.load(new StringReader(text));
    } catch (IOException | IllegalArgumentException malformed) {
      return Optional.empty();
    }
    return text.startsWith("${") || text.startsWith("#{")
        ? Optional.empty()
        : Optional.of(properties);
  }

  private static boolean seeks(Listener listener) {
    return !Collections.disjoint(listener.method().owner().superTypeNames(), SpringTypes.SEEK_AWARE)
        || !listener.annotation().elements("topicPartitions").isEmpty();
  }
}
