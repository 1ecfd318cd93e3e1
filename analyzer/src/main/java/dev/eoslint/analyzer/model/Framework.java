package dev.eoslint.analyzer.model;

/** Who creates and drives a Kafka client. */
public enum Framework {
  /** The application itself, with kafka-clients. */
  KAFKA_CLIENTS,
  /** Spring for Apache Kafka, with or without Spring Boot. */
  SPRING_KAFKA;

  /** Returns what its users call the code that receives records, capitalized for a message. */
  public String readerNoun() {
    return this == SPRING_KAFKA ? "Listener" : "Consumer";
  }
}
