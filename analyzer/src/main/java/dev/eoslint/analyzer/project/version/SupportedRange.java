package dev.eoslint.analyzer.project.version;

import dev.eoslint.analyzer.kafka.KafkaVersion;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The releases of a framework or client that its dialect models. An end without a minor version
 * stands for the whole major version, and patch releases do not count.
 *
 * @param name what users call it
 * @param oldest the first release, such as {@code 2.3} or {@code 2}
 * @param newest the last release, likewise
 * @param artifact the artifact that has its version, stated or implied
 * @param users matches the dependencies that show that it is used with Kafka
 */
public record SupportedRange(
    String name, String oldest, String newest, String artifact, Pattern users) {

  private static final String SPRING =
      "org.springframework.kafka:spring-kafka|org.springframework.boot:spring-boot(-starter)?-kafka";
  private static final String BINDER = "org.springframework.cloud:.*stream.*-kafka.*";
  private static final String MICRONAUT = "io.micronaut.kafka:micronaut-kafka.*";
  private static final String FLINK = "org.apache.flink:.*connector-kafka.*";

  /** All ranges. A framework stands before those whose versions it implies. */
  public static final List<SupportedRange> ALL =
      List.of(
          of(
              "Spring Boot",
              "2.2",
              "4",
              "org.springframework.boot:spring-boot",
              SPRING + "|" + BINDER),
          of(
              "Spring for Apache Kafka",
              "2.3",
              "4",
              "org.springframework.kafka:spring-kafka",
              SPRING),
          of(
              "Spring Cloud Stream",
              "2.1",
              "5",
              "org.springframework.cloud:spring-cloud-stream-binder-kafka",
              BINDER),
          of("Quarkus", "2", "3", "io.quarkus:quarkus-core", "io.quarkus:.*kafka.*"),
          of(
              "SmallRye Reactive Messaging",
              "3",
              "4",
              "io.smallrye.reactive:smallrye-reactive-messaging-kafka"),
          of("Micronaut", "3", "4", "io.micronaut.platform:micronaut-platform", MICRONAUT),
          of("Micronaut Kafka", "4.1", "5.9", "io.micronaut.kafka:micronaut-kafka", MICRONAUT),
          of("Reactor Kafka", "1.1", "1.3", "io.projectreactor.kafka:reactor-kafka"),
          of("Apache Flink", "1.11", "2", "org.apache.flink:flink-core", FLINK),
          of("Flink Kafka connector", "1.11", "5", "org.apache.flink:flink-connector-kafka"),
          of("Kafka Connect", "2.3", "4", "org.apache.kafka:connect-api"),
          of("Kafka Streams", "1.0", "4", "org.apache.kafka:kafka-streams"),
          of(
              "kafka-clients",
              "0.11",
              "4",
              "org.apache.kafka:kafka-clients",
              "org.apache.kafka:kafka-clients|" + SPRING));

  private static SupportedRange of(String name, String oldest, String newest, String artifact) {
    return of(name, oldest, newest, artifact, artifact);
  }

  private static SupportedRange of(
      String name, String oldest, String newest, String artifact, String users) {
    return new SupportedRange(name, oldest, newest, artifact, Pattern.compile(users));
  }

  /** Returns whether {@code version} is before the range. */
  public boolean startsAfter(KafkaVersion version) {
    return !version.isMinorOrLater(end(oldest, 0));
  }

  /** Returns whether {@code version} is in the range. */
  public boolean contains(KafkaVersion version) {
    return !startsAfter(version) && end(newest, Integer.MAX_VALUE).isMinorOrLater(version);
  }

  private static KafkaVersion end(String written, int minorIfAbsent) {
    return KafkaVersion.parse(written)
        .orElseGet(() -> KafkaVersion.of(Integer.parseInt(written), minorIfAbsent));
  }

  /** Returns the range for people: {@code 2.3 to 4}. */
  public String span() {
    return oldest + " to " + newest;
  }
}
