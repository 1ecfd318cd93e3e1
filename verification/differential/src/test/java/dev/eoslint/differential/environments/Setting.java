package dev.eoslint.differential.environments;

/** The compared settings. */
enum Setting {
  ISOLATION("isolation.level", "spring.kafka.consumer.isolation-level", "KAFKA_ISOLATION_LEVEL"),
  AUTO_COMMIT(
      "enable.auto.commit", "spring.kafka.consumer.enable-auto-commit", "KAFKA_AUTO_COMMIT"),
  ID("transactional.id", "spring.kafka.producer.transaction-id-prefix", "KAFKA_TX_PREFIX");

  final String key;
  final String property;

  /** A variable of the team's own, which counts only where a file refers to it. */
  final String placeholder;

  Setting(String key, String property, String placeholder) {
    this.key = key;
    this.property = property;
    this.placeholder = placeholder;
  }
}
