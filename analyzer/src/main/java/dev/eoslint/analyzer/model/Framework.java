package dev.eoslint.analyzer.model;

/**
 * Who creates and drives a Kafka client.
 *
 * <p>The switches have no default, so that a new constant must declare each capability.
 */
public enum Framework {
  /** The application itself, with kafka-clients. */
  KAFKA_CLIENTS,
  /** Spring for Apache Kafka, with or without Spring Boot. */
  SPRING_KAFKA;

  /** Returns what its users call the code that receives records, capitalized for a message. */
  public String readerNoun() {
    return switch (this) {
      case KAFKA_CLIENTS -> "Consumer";
      case SPRING_KAFKA -> "Listener";
    };
  }

  /** Returns whether clients are created, subscribed and closed outside the application's code. */
  public boolean managesClients() {
    return switch (this) {
      case KAFKA_CLIENTS -> false;
      case SPRING_KAFKA -> true;
    };
  }

  /** Returns whether settings may be added or dropped before they reach the client. */
  public boolean adjustsSettings() {
    return switch (this) {
      case KAFKA_CLIENTS -> false;
      case SPRING_KAFKA -> true;
    };
  }

  /** Returns whether a client without {@code bootstrap.servers} connects to localhost. */
  public boolean defaultsToLocalBroker() {
    return switch (this) {
      case KAFKA_CLIENTS -> false;
      case SPRING_KAFKA -> true;
    };
  }
}
