package dev.eoslint.analyzer.dialect.spring.bean;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Qualified names of Spring that analysis knows. */
public final class SpringTypes {

  public static final String KAFKA = "org.springframework.kafka.";
  public static final String PRODUCER_FACTORY = KAFKA + "core.ProducerFactory";
  public static final String DEFAULT_PRODUCER_FACTORY = KAFKA + "core.DefaultKafkaProducerFactory";
  public static final String CONSUMER_FACTORY = KAFKA + "core.ConsumerFactory";
  public static final String DEFAULT_CONSUMER_FACTORY = KAFKA + "core.DefaultKafkaConsumerFactory";
  public static final String TEMPLATE = KAFKA + "core.KafkaTemplate";
  public static final String OPERATIONS = KAFKA + "core.KafkaOperations";
  public static final String MANAGER = KAFKA + "transaction.KafkaTransactionManager";
  public static final String AWARE_MANAGER = KAFKA + "transaction.KafkaAwareTransactionManager";
  public static final String CHAINED_MANAGER = KAFKA + "transaction.ChainedKafkaTransactionManager";
  public static final String ACKNOWLEDGMENT = KAFKA + "support.Acknowledgment";
  public static final String RETRYABLE_TOPIC = KAFKA + "annotation.RetryableTopic";
  public static final String CONTAINER_FACTORY =
      KAFKA + "config.ConcurrentKafkaListenerContainerFactory";
  public static final String CONTAINER_FACTORY_TYPE =
      KAFKA + "config.KafkaListenerContainerFactory";
  public static final String CONTAINER_PROPERTIES = KAFKA + "listener.ContainerProperties";
  public static final Set<String> SEEK_AWARE =
      Set.of(KAFKA + "listener.ConsumerSeekAware", KAFKA + "listener.AbstractConsumerSeekAware");
  public static final String STREAMS_CONFIGURATION = KAFKA + "config.KafkaStreamsConfiguration";
  public static final String LISTENER = KAFKA + "annotation.KafkaListener";
  public static final String HANDLER = KAFKA + "annotation.KafkaHandler";
  public static final String RECORD = "org.apache.kafka.clients.consumer.ConsumerRecord";
  public static final String RECORDS = "org.apache.kafka.clients.consumer.ConsumerRecords";
  public static final String MESSAGE = "org.springframework.messaging.Message";
  public static final String TRANSACTION_TEMPLATE =
      "org.springframework.transaction.support.TransactionTemplate";

  public static final String PLATFORM_MANAGER =
      "org.springframework.transaction.PlatformTransactionManager";
  public static final String BACK_OFF = "org.springframework.util.backoff.BackOff";
  public static final String FIXED_BACK_OFF = "org.springframework.util.backoff.FixedBackOff";
  public static final String EXPONENTIAL_BACK_OFF =
      "org.springframework.util.backoff.ExponentialBackOff";
  public static final Set<String> BACK_OFFS =
      Set.of(
          FIXED_BACK_OFF, EXPONENTIAL_BACK_OFF, KAFKA + "support.ExponentialBackOffWithMaxRetries");
  public static final String SEND_TO = "org.springframework.messaging.handler.annotation.SendTo";
  public static final String ENVIRONMENT = "org.springframework.core.env.Environment";

  /** Builds the maps of Boot's properties, since Boot 4.2. */
  public static final String CONFIG_BUILDER =
      "org.springframework.boot.kafka.autoconfigure.KafkaConfigBuilder";

  /** What {@link #CONFIG_BUILDER} returns for one kind of client. */
  public static final String CLIENT_CONFIG_BUILDER = CONFIG_BUILDER + ".ConfigBuilder";

  /** Attribute of templates and transaction managers: their producer factory. */
  public static final String FACTORY_ATTRIBUTE = "producer factory";

  /** Attribute of container properties: their container factory. */
  public static final String OWNER_ATTRIBUTE = "container factory";

  private static final String REPLYING_TEMPLATE = KAFKA + "requestreply.ReplyingKafkaTemplate";
  private static final String AGGREGATING_TEMPLATE =
      KAFKA + "requestreply.AggregatingReplyingKafkaTemplate";
  private static final String ROUTING_TEMPLATE = KAFKA + "core.RoutingKafkaTemplate";

  private static final Set<String> BOOT_PROPERTIES =
      Set.of(
          "org.springframework.boot.autoconfigure.kafka.KafkaProperties",
          "org.springframework.boot.kafka.autoconfigure.KafkaProperties");

  private static final Set<String> BOOT_CONFIGURERS =
      Set.of(
          "org.springframework.boot.autoconfigure.kafka"
              + ".ConcurrentKafkaListenerContainerFactoryConfigurer",
          "org.springframework.boot.kafka.autoconfigure"
              + ".ConcurrentKafkaListenerContainerFactoryConfigurer");

  /** The types of a listener container. A bean of each can be asked for as any other. */
  private static final Set<String> CONTAINERS =
      Set.of(
          KAFKA + "listener.MessageListenerContainer",
          KAFKA + "listener.GenericMessageListenerContainer",
          KAFKA + "listener.AbstractMessageListenerContainer",
          KAFKA + "listener.KafkaMessageListenerContainer",
          KAFKA + "listener.ConcurrentMessageListenerContainer");

  /** Interfaces under which a bean of a class is asked for. */
  private static final Map<String, Set<String>> IMPLEMENTATIONS =
      Map.of(
          PRODUCER_FACTORY, Set.of(PRODUCER_FACTORY, DEFAULT_PRODUCER_FACTORY),
          DEFAULT_PRODUCER_FACTORY, Set.of(PRODUCER_FACTORY, DEFAULT_PRODUCER_FACTORY),
          CONSUMER_FACTORY, Set.of(CONSUMER_FACTORY, DEFAULT_CONSUMER_FACTORY),
          DEFAULT_CONSUMER_FACTORY, Set.of(CONSUMER_FACTORY, DEFAULT_CONSUMER_FACTORY),
          TEMPLATE, Set.of(TEMPLATE, OPERATIONS, REPLYING_TEMPLATE, ROUTING_TEMPLATE),
          OPERATIONS, Set.of(TEMPLATE, OPERATIONS, REPLYING_TEMPLATE, ROUTING_TEMPLATE),
          MANAGER, Set.of(MANAGER, AWARE_MANAGER),
          AWARE_MANAGER, Set.of(MANAGER, AWARE_MANAGER, CHAINED_MANAGER),
          CONTAINER_FACTORY, Set.of(CONTAINER_FACTORY, CONTAINER_FACTORY_TYPE),
          CONTAINER_FACTORY_TYPE, Set.of(CONTAINER_FACTORY, CONTAINER_FACTORY_TYPE));

  /** The interfaces of further beans, each with the library's types that implement it. */
  private static final Map<String, Set<String>> SUBTYPES =
      Map.of(
          KAFKA + "listener.CommonErrorHandler",
          ofListener(
              "DefaultErrorHandler",
              "CommonLoggingErrorHandler",
              "CommonContainerStoppingErrorHandler",
              "CommonDelegatingErrorHandler",
              "CommonMixedErrorHandler"),
          KAFKA + "listener.ErrorHandler",
          ofListener(
              "SeekToCurrentErrorHandler",
              "LoggingErrorHandler",
              "ContainerStoppingErrorHandler",
              "ConditionalDelegatingErrorHandler",
              "ConsumerAwareErrorHandler",
              "ContainerAwareErrorHandler"),
          KAFKA + "listener.AfterRollbackProcessor",
          ofListener("DefaultAfterRollbackProcessor"),
          KAFKA + "listener.ConsumerRecordRecoverer",
          ofListener("ConsumerAwareRecordRecoverer", "DeadLetterPublishingRecoverer"),
          KAFKA + "listener.ConsumerAwareRecordRecoverer",
          ofListener("DeadLetterPublishingRecoverer"),
          BACK_OFF,
          BACK_OFFS,
          "org.springframework.transaction.support.TransactionOperations",
          Set.of(TRANSACTION_TEMPLATE));

  private static final Set<String> KAFKA_AWARE = Set.of(MANAGER, AWARE_MANAGER, CHAINED_MANAGER);

  /** The attribute with the prefix of {@link #boundProperties}. */
  public static final String PREFIX_ATTRIBUTE = "property prefix";

  /** Marks Boot's producer factory if nothing configures it, so that it has no transactions. */
  public static final String DEFAULTS_ATTRIBUTE = "only defaults";

  private SpringTypes() {}

  private static Set<String> ofListener(String... simpleNames) {
    return Stream.of(simpleNames)
        .map(name -> KAFKA + "listener." + name)
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Returns whether this is the object of Boot that holds its properties, or one inside of it. */
  public static boolean isBootProperties(String name) {
    return BOOT_PROPERTIES.contains(name)
        || BOOT_PROPERTIES.contains(name.substring(0, Math.max(0, name.lastIndexOf('.'))));
  }

  public static boolean isBootConfigurer(String name) {
    return BOOT_CONFIGURERS.contains(name);
  }

  /** Returns the types that a bean may be declared with to be found when {@code asked} is asked. */
  public static Set<String> declaredAs(String asked) {
    return CONTAINERS.contains(asked)
        ? CONTAINERS
        : Optional.ofNullable(IMPLEMENTATIONS.get(asked)).orElseGet(() -> withSubtypes(asked));
  }

  private static Set<String> withSubtypes(String type) {
    return Stream.concat(Stream.of(type), SUBTYPES.getOrDefault(type, Set.of()).stream())
        .collect(Collectors.toUnmodifiableSet());
  }

  /**
   * Returns whether a container with such a manager sends the offsets to its transaction. A chained
   * manager of Spring Kafka holds a Kafka transaction among others.
   */
  public static boolean isKafkaAware(AbstractValue manager, State state) {
    Optional<JavaType> type =
        manager instanceof AbstractValue.Opaque opaque
            ? opaque.type()
            : state.object(manager, LibraryObject.class).map(LibraryObject::type);
    return type.map(JavaType::name).filter(KAFKA_AWARE::contains).isPresent();
  }

  public static boolean isTemplate(String name) {
    return name.equals(TEMPLATE) || name.equals(OPERATIONS) || name.equals(ROUTING_TEMPLATE);
  }

  /** Returns whether this is a template that listens to a container for its replies. */
  public static boolean isReplyingTemplate(String name) {
    return name.equals(REPLYING_TEMPLATE) || name.equals(AGGREGATING_TEMPLATE);
  }

  public static boolean isKnown(String name) {
    return name.startsWith(KAFKA)
        || name.startsWith("org.springframework.transaction.")
        || name.startsWith("org.springframework.context.annotation.")
        || name.startsWith("org.springframework.beans.factory.annotation.")
        || name.startsWith("org.springframework.stereotype.")
        || name.equals(ENVIRONMENT)
        || isBootProperties(name)
        || name.equals(CONFIG_BUILDER)
        || name.equals(CLIENT_CONFIG_BUILDER)
        || isBootConfigurer(name);
  }

  /** Returns an object of Spring that Boot or the container provides. */
  public static LibraryObject provided(JavaType type, Map<String, AbstractValue> attributes) {
    return new LibraryObject(type, Optional.empty(), attributes);
  }

  /**
   * Returns Boot's {@code KafkaProperties}, or a group of them, under an application's own prefix.
   */
  static LibraryObject boundProperties(JavaType type, String prefix) {
    return provided(type, Map.of(PREFIX_ATTRIBUTE, AbstractValue.of(Value.known(prefix))));
  }
}
