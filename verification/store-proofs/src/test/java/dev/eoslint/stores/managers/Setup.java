package dev.eoslint.stores.managers;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * What decides the transaction managers of a service.
 *
 * @param prefix whether {@code spring.kafka.producer.transaction-id-prefix} is set
 * @param declared the bean methods, as {@code kind:name}, with {@code !} for {@code @Primary}. A
 *     comma separates methods, and a slash classes. The kind {@code db} is the starter's manager.
 * @param pasted a further bean method that a finding has printed, or nothing
 */
record Setup(String boot, Starter starter, boolean prefix, String declared, String pasted) {

  private static final List<String> BOOTS = List.of("2.7.18", "3.5.6", "4.2.0");

  private static final List<String> DECLARED =
      List.of(
          "none",
          "kafka:kafkaTransactionManager",
          "kafka:transactionManager",
          "kafka:other!",
          "db:transactionManager",
          "db:transactionManager!",
          "db:other",
          "db:other!",
          "jdbc:other",
          "kafka:kafkaTransactionManager,db:transactionManager",
          "kafka:kafkaTransactionManager/db:transactionManager",
          "kafka:kafkaTransactionManager/db:transactionManager!",
          "kafka:kafkaTransactionManager!/db:transactionManager",
          "kafka:transactionManager/db:other!",
          "db:transactionManager!,db:other!");

  private static final String KAFKA_MANAGER =
      """
      KafkaTransactionManager<?, ?> %s(ProducerFactory<?, ?> producers) {
        return new KafkaTransactionManager<>(producers);
      }
      """;

  private static final String PRODUCERS =
      """
      @Bean
      ProducerFactory<Object, Object> producers() {
        return new DefaultKafkaProducerFactory<>(Map.of("transactional.id", "seats-" + UUID.randomUUID()));
      }
      """;

  static List<Setup> all() {
    List<Setup> all = new ArrayList<>();
    for (Starter starter : Starter.values()) {
      for (String declared : DECLARED) {
        if ((starter != Starter.NONE || !declared.contains("db:"))
            && (starter == Starter.JPA || !declared.contains("jdbc:"))) {
          for (String boot : BOOTS) {
            all.add(new Setup(boot, starter, true, declared, ""));
            all.add(new Setup(boot, starter, false, declared, ""));
          }
        }
      }
    }
    return all;
  }

  List<Use> uses() {
    return Stream.of(Use.values()).filter(use -> use.fits(starter)).toList();
  }

  Setup with(String snippet) {
    return new Setup(boot, starter, prefix, declared, snippet);
  }

  /** Returns the body of each configuration class. */
  List<String> configurations() {
    List<String> bodies = new ArrayList<>();
    if (!declared.equals("none")) {
      for (String methods : declared.split("/", 0)) {
        bodies.add(Stream.of(methods.split(",", 0)).map(this::method).collect(joining("\n")));
      }
    }
    // Kafka's manager needs a transactional factory.
    if (!prefix && declared.contains("kafka:")) {
      bodies.add(PRODUCERS);
    }
    if (!pasted.isEmpty()) {
      bodies.add(pasted);
    }
    return bodies;
  }

  private String method(String bean) {
    String[] parts = bean.split("[:!]", 0);
    String method =
        switch (parts[0]) {
          case "kafka" -> KAFKA_MANAGER;
          case "jdbc" -> Starter.JDBC.manager();
          default -> starter.manager();
        };
    return (bean.endsWith("!") ? "@Bean\n@Primary\n" : "@Bean\n") + method.formatted(parts[1]);
  }

  @Override
  public String toString() {
    return String.join(" ", boot, starter.name(), prefix ? "prefix" : "plain", declared);
  }
}
