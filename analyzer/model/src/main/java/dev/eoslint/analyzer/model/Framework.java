package dev.eoslint.analyzer.model;

import java.util.List;

/**
 * Who creates and drives a Kafka client. Rules ask for its capabilities, never for its identity.
 */
public enum Framework {
  /** The application itself, with kafka-clients. */
  KAFKA_CLIENTS("kafka-clients", "Consumer"),

  /** Spring for Apache Kafka, with or without Spring Boot. */
  SPRING_KAFKA(
      "Spring for Apache Kafka",
      "Listener",
      Trait.MANAGES_CLIENTS,
      Trait.ADJUSTS_SETTINGS,
      Trait.DEFAULTS_TO_LOCAL_BROKER),

  /** Apache Flink with its Kafka connector. */
  FLINK(
      "Apache Flink",
      "Source",
      Trait.MANAGES_CLIENTS,
      Trait.ADJUSTS_SETTINGS,
      Trait.TAKES_CHECKPOINTS,
      Trait.NEEDS_LONG_TRANSACTIONS),

  /** The Kafka and Kafka Streams binders of Spring Cloud Stream. */
  SPRING_CLOUD_STREAM(
      "Spring Cloud Stream",
      "Binding",
      Trait.MANAGES_CLIENTS,
      Trait.ADJUSTS_SETTINGS,
      Trait.DEFAULTS_TO_LOCAL_BROKER),

  /** SmallRye Reactive Messaging with its Kafka connector, which Quarkus uses. */
  SMALLRYE(
      "Quarkus Messaging",
      "Listener",
      Trait.RESOLVES_PLACEHOLDERS,
      Trait.MANAGES_CLIENTS,
      Trait.ADJUSTS_SETTINGS,
      Trait.DEFAULTS_TO_LOCAL_BROKER),

  /** The workers of Kafka Connect and MirrorMaker 2. */
  KAFKA_CONNECT(
      "Kafka Connect",
      "Connector",
      Trait.MANAGES_CLIENTS,
      Trait.ADJUSTS_SETTINGS,
      Trait.NEEDS_LONG_TRANSACTIONS),

  /** Micronaut Kafka. */
  MICRONAUT_KAFKA(
      "Micronaut Kafka",
      "Listener",
      Trait.RESOLVES_PLACEHOLDERS,
      Trait.MANAGES_CLIENTS,
      Trait.DEFAULTS_TO_LOCAL_BROKER),

  /** Reactor Kafka, also through the reactive templates of Spring. */
  REACTOR_KAFKA("Reactor Kafka", "Receiver"),
  ;

  private enum Trait {
    RESOLVES_PLACEHOLDERS,
    NEEDS_LONG_TRANSACTIONS,
    TAKES_CHECKPOINTS,
    MANAGES_CLIENTS,
    ADJUSTS_SETTINGS,
    DEFAULTS_TO_LOCAL_BROKER
  }

  private final String displayName;
  private final String readerNoun;

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
  private final List<Trait> traits;

  Framework(String displayName, String readerNoun, Trait... traits) {
    this.displayName = displayName;
    this.readerNoun = readerNoun;
    this.traits = List.of(traits);
  }

  /** Returns the name that its own documentation uses. */
  public String displayName() {
    return displayName;
  }

  /** Returns what its users call the code that receives records, capitalized for a message. */
  public String readerNoun() {
    return readerNoun;
  }

  /** Returns whether clients are created, subscribed and closed outside the application's code. */
  public boolean managesClients() {
    return traits.contains(Trait.MANAGES_CLIENTS);
  }

  /** Returns whether settings may be added or dropped before they reach the client. */
  public boolean adjustsSettings() {
    return traits.contains(Trait.ADJUSTS_SETTINGS);
  }

  /** Returns whether <code>${NAME}</code> in its configuration reads the environment. */
  public boolean resolvesPlaceholders() {
    return traits.contains(Trait.RESOLVES_PLACEHOLDERS);
  }

  /** Returns whether a client without {@code bootstrap.servers} connects to localhost. */
  public boolean defaultsToLocalBroker() {
    return traits.contains(Trait.DEFAULTS_TO_LOCAL_BROKER);
  }

  /**
   * Returns whether a job keeps its positions in checkpoints and commits a transaction at each. Its
   * workers share one prefix of transactional ids.
   */
  public boolean takesCheckpoints() {
    return traits.contains(Trait.TAKES_CHECKPOINTS);
  }

  /** Returns whether a transaction may have to outlast a restart or a snapshot of its source. */
  public boolean needsLongTransactions() {
    return traits.contains(Trait.NEEDS_LONG_TRANSACTIONS);
  }
}
