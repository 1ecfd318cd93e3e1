package dev.eoslint.proofs;

import dev.eoslint.proofs.beans.Boot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The sources and properties of a Spring Boot application. */
final class BootProject {
  private static final Path SOURCES = Path.of("src", "test", "java");
  private static final String READ_COMMITTED =
      "spring.kafka.consumer.isolation-level=read_committed";

  private final List<Class<?>> beans = new ArrayList<>(List.of(Boot.class));
  private final List<String> properties = new ArrayList<>();
  private boolean jpa;
  private Map<String, String> outputConfig = Map.of();

  BootProject(Class<?>... beans) {
    this.beans.addAll(List.of(beans));
    properties.addAll(
        List.of(
            "spring.main.banner-mode=off",
            "logging.level.root=off",
            "spring.kafka.consumer.auto-offset-reset=earliest",
            READ_COMMITTED,
            "spring.kafka.consumer.fetch-max-wait=20ms",
            "spring.kafka.listener.poll-timeout=100ms"));
  }

  BootProject transactional() {
    properties.add("spring.kafka.producer.transaction-id-prefix=${POD_NAME}-");
    return this;
  }

  BootProject ackMode(String mode) {
    properties.add("spring.kafka.listener.ack-mode=" + mode);
    return this;
  }

  BootProject autoCommit() {
    properties.add("spring.kafka.consumer.enable-auto-commit=true");
    return this;
  }

  BootProject with(String property) {
    properties.add(property);
    return this;
  }

  /** Asks for {@code read_committed} with this key instead of Spring Boot's own. */
  BootProject isolationLevelAs(String key) {
    properties.remove(READ_COMMITTED);
    return with(key + "=read_committed");
  }

  BootProject withJpa() {
    jpa = true;
    return this;
  }

  /**
   * Makes the broker reject a {@link BootApplication#LARGE} record, some time after {@code send}
   * has returned.
   */
  BootProject rejectingOutput() {
    outputConfig = Map.of("max.message.bytes", "200");
    properties.add("spring.kafka.producer.properties.linger.ms=1000");
    return this;
  }

  List<Class<?>> beans() {
    return List.copyOf(beans);
  }

  boolean usesJpa() {
    return jpa;
  }

  Map<String, String> outputConfig() {
    return outputConfig;
  }

  /**
   * Writes the project into a folder, and returns its properties file.
   *
   * @param name the name of its group, and the start of those of its topics
   * @param addresses the properties that locate other services than the broker
   */
  Path write(Path folder, String name, String brokers, String... addresses) throws IOException {
    for (Class<?> bean : beans) {
      String file = bean.getName().replace('.', '/') + ".java";
      Path copy = folder.resolve("src/main/java").resolve(file);
      Files.createDirectories(copy.resolveSibling(""));
      Path own = SOURCES.resolve(file);
      Files.copy(Files.exists(own) ? own : Repository.sourceOf(bean), copy);
    }
    List<String> lines = new ArrayList<>(properties);
    lines.add("input=" + name);
    lines.add("group=" + name);
    lines.add("spring.kafka.template.default-topic=" + name + "-out");
    lines.add("spring.kafka.bootstrap-servers=" + brokers);
    lines.addAll(List.of(addresses));
    Path resources = Files.createDirectories(folder.resolve("src/main/resources"));
    return Files.write(resources.resolve("application.properties"), lines);
  }
}
