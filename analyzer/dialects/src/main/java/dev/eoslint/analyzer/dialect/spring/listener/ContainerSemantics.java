package dev.eoslint.analyzer.dialect.spring.listener;

import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** {@code ConcurrentKafkaListenerContainerFactory} and its {@code ContainerProperties}. */
public record ContainerSemantics(FactCollector facts) implements LibrarySemantics {

  /** Attribute of a container factory: its consumer factory. */
  static final String CONSUMERS = "consumer factory";

  /** Attribute of a container factory: its transaction manager. */
  static final String MANAGER = "transaction manager";

  /** Attribute of a container factory: whether its listeners get all records of a poll at once. */
  static final String BATCH = "batch listener";

  /** Attribute of a container factory: present when Boot applies its settings to it. */
  static final String BOOT = "configured by Boot";

  /** Attribute of a container factory: consumer properties that never reach a container. */
  static final String LOST_PROPERTIES = "lost consumer properties";

  /** Attribute of a container factory: its container properties, once they were asked for. */
  static final String PROPERTIES = "container properties";

  /**
   * Attribute of a container factory: consumer properties that a customizer gives each container.
   */
  static final String CONSUMER_OVERRIDES = "consumer overrides";

  /** Attribute of a container factory: the template that sends the replies of its listeners. */
  static final String REPLY_TEMPLATE = "reply template";

  /** Attribute of container properties: present if they are a container's and not the factory's. */
  private static final String COPY = "copy";

  private static final String CONTAINER =
      SpringTypes.KAFKA + "listener.ConcurrentMessageListenerContainer";

  private static final Set<String> MANAGER_SETTERS =
      Set.of("setTransactionManager", "setKafkaAwareTransactionManager");

  private static final String OWNER = SpringTypes.OWNER_ATTRIBUTE;

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    String type = invocation.typeName();

    if (invocation.creates(SpringTypes.CONTAINER_FACTORY)) {
      return Optional.of(
          unmanaged(
              SpringTypes.CONTAINER_FACTORY,
              Optional.of(invocation.site()),
              Map.of(),
              invocation.state()));
    } else if (SpringTypes.declaredAs(SpringTypes.CONTAINER_FACTORY).contains(type)) {
      return Optional.of(onFactory(invocation));
    } else if (type.equals(SpringTypes.CONTAINER_PROPERTIES)) {
      return onProperties(invocation);
    } else if (invocation.calls(CONTAINER, "getContainerProperties")) {
      return invocation.receiverAttribute(PROPERTIES);
    } else if (SpringTypes.isBootConfigurer(type) && invocation.method().equals("configure")) {
      configure(invocation);
      return Optional.of(AbstractValue.opaque());
    }
    return Optional.empty();
  }

  /** Returns the container factory that Spring Boot defines. */
  static AbstractValue bootFactory(AbstractValue consumers, Execution at) {
    return unmanaged(
        SpringTypes.CONTAINER_FACTORY,
        Optional.empty(),
        Map.of(BOOT, AbstractValue.opaque(), CONSUMERS, consumers),
        at.state());
  }

  /**
   * Records on {@code factory} what a customizer does to each of its containers.
   *
   * @param customizer changes a container, and returns whether its code is known
   */
  static void customize(AbstractValue factory, Execution at, Predicate<AbstractValue> customizer) {
    AbstractValue properties =
        unmanaged(
            SpringTypes.CONTAINER_PROPERTIES,
            Optional.empty(),
            Map.of(OWNER, factory, COPY, AbstractValue.opaque()),
            at.state());
    AbstractValue container =
        unmanaged(
            CONTAINER,
            Optional.empty(),
            Map.of(PROPERTIES, properties, OWNER, factory),
            at.state());
    if (!customizer.test(container)
        || !isUntouched(container, at)
        || !isUntouched(properties, at)) {
      doubt(factory, at.state());
      at.setAttribute(factory, CONSUMER_OVERRIDES, AbstractValue.opaque());
    }
  }

  /** Returns whether {@code object} was neither given a manager nor passed to unknown code. */
  static boolean isUntouched(AbstractValue object, Execution at) {
    return object
        .onlyObject()
        .map(at.state()::statuses)
        .filter(Set.of(Management.NONE)::equals)
        .isPresent();
  }

  /** Notes that an object of unknown type, which can be a container's, is given a manager. */
  public void noteSetter(Invocation invocation) {
    boolean manages =
        MANAGER_SETTERS.contains(invocation.method())
            && invocation
                .argument(0)
                .filter(manager -> SpringTypes.isKafkaAware(manager, invocation.state()))
                .isPresent();
    if (manages) {
      facts.containers().addUnclear(invocation.site());
    }
  }

  private static AbstractValue onFactory(Invocation invocation) {
    switch (invocation.method()) {
      case "setConsumerFactory" -> remember(CONSUMERS, invocation);
      case "setBatchListener" -> remember(BATCH, invocation);
      case "getContainerProperties" -> {
        return properties(invocation);
      }
      case "getConsumerFactory" -> {
        return invocation.receiverAttribute(CONSUMERS).orElseGet(AbstractValue::opaque);
      }
      case "setReplyTemplate" -> remember(REPLY_TEMPLATE, invocation);
      case "setContainerCustomizer" -> {
        Execution at = Execution.of(invocation);
        AbstractValue customizer = invocation.argumentOrOpaque(0);
        invocation
            .receiver()
            .ifPresent(
                factory -> customize(factory, at, container -> at.apply(customizer, container)));
      }
      default -> {
        // Other setters do not decide on transactions, batches or settings of consumers.
      }
    }
    return AbstractValue.opaque();
  }

  /** A factory has one object of properties, which its containers copy. */
  private static AbstractValue properties(Invocation invocation) {
    AbstractValue factory = invocation.receiver().orElseGet(AbstractValue::opaque);
    return invocation
        .state()
        .attribute(factory, PROPERTIES)
        .orElseGet(() -> {
          AbstractValue properties =
              unmanaged(
                  SpringTypes.CONTAINER_PROPERTIES,
                  Optional.of(invocation.site()),
                  Map.of(OWNER, factory),
                  invocation.state());
          set(factory, PROPERTIES, properties, invocation);
          return properties;
        });
  }

  private Optional<AbstractValue> onProperties(Invocation invocation) {
    Optional<AbstractValue> owner = invocation.receiverAttribute(OWNER);
    if (MANAGER_SETTERS.contains(invocation.method())) {
      manage(owner.orElseGet(AbstractValue::opaque), invocation);
    }
    if (owner.isEmpty()) {
      return Optional.empty();
    }
    AbstractValue argument = invocation.argumentOrOpaque(0);
    String target =
        invocation.receiverAttribute(COPY).isPresent() ? CONSUMER_OVERRIDES : LOST_PROPERTIES;
    switch (invocation.method()) {
      case "setKafkaConsumerProperties" -> set(owner.get(), target, argument, invocation);
      case "getKafkaConsumerProperties" -> {
        return Optional.of(consumerProperties(owner.get(), target, Execution.of(invocation)));
      }
      default -> {
        // Other properties do not decide on transactions or settings of consumers.
      }
    }
    return Optional.of(AbstractValue.opaque());
  }

  private void manage(AbstractValue factory, Invocation invocation) {
    set(factory, MANAGER, invocation.argumentOrOpaque(0), invocation);
    doubt(factory, invocation.state());
    List<LibraryObject> known = invocation.state().objects(factory, LibraryObject.class);
    known.stream().flatMap(each -> each.creation().stream()).forEach(facts.containers()::manage);
    if (known.isEmpty()) {
      facts.containers().addUnclear(invocation.site());
    }
  }

  private static void doubt(AbstractValue factory, State state) {
    factory.references().forEach(id -> state.changeStatuses(id, Typestate::afterUnseenUse));
  }

  private static AbstractValue consumerProperties(
      AbstractValue owner, String attribute, Execution at) {
    AbstractValue properties =
        at.attribute(owner, attribute).orElseGet(() -> at.state().reference(ConfigMap.empty()));
    at.setAttribute(owner, attribute, properties);
    return properties;
  }

  /** {@code configure(factory, consumerFactory)} applies {@code spring.kafka.listener.*}. */
  private static void configure(Invocation invocation) {
    AbstractValue factory = invocation.argumentOrOpaque(0);
    set(factory, BOOT, AbstractValue.known("true", invocation.site()), invocation);
    invocation.argument(1).ifPresent(consumers -> set(factory, CONSUMERS, consumers, invocation));
  }

  private static void remember(String attribute, Invocation invocation) {
    invocation
        .receiver()
        .ifPresent(
            receiver -> set(receiver, attribute, invocation.argumentOrOpaque(0), invocation));
  }

  private static void set(
      AbstractValue owner, String attribute, AbstractValue value, Invocation invocation) {
    Execution.of(invocation).setAttribute(owner, attribute, value);
  }

  private static AbstractValue unmanaged(
      String type, Optional<Site> creation, Map<String, AbstractValue> attributes, State state) {
    AbstractValue.Reference object =
        state.reference(
            new LibraryObject(JavaType.library(type), creation, new TreeMap<>(attributes)));
    state.setStatus(object.id(), Management.NONE);
    return object;
  }
}
