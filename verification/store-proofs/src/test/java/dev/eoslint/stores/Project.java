package dev.eoslint.stores;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The Spring Boot service around some listeners. The same files are linted and run.
 *
 * @param boot the version of Spring Boot
 */
record Project(Parts parts, String boot, Path root) {

  private static final String IMPORTS =
      """
      java.time.Duration java.util.List java.util.UUID
      org.apache.kafka.clients.consumer.ConsumerRecord
      org.springframework.beans.factory.annotation.Autowired
      org.springframework.boot.autoconfigure.SpringBootApplication
      org.springframework.context.annotation.Bean
      org.springframework.context.annotation.Configuration
      org.springframework.dao.DataIntegrityViolationException
      org.springframework.dao.DuplicateKeyException
      org.springframework.kafka.annotation.KafkaListener
      org.springframework.kafka.core.KafkaTemplate
      org.springframework.stereotype.Component
      org.springframework.transaction.annotation.Propagation
      org.springframework.transaction.annotation.Transactional
      """;

  private static final Map<String, String> COMMON_TYPES =
      Map.of(
          "Event", "public record Event(String eventId, String account, long amount) {}\n",
          "Reply", "public record Reply(String id, boolean approved) {}\n",
          "Refusal", "public class Refusal extends IllegalStateException {}\n");

  Path sources() {
    return root.resolve("src/main/java/example");
  }

  Path resources() {
    return root.resolve("src/main/resources");
  }

  /** Writes the project with these classes, and with the types that they mention. */
  void write(Map<String, String> classes) throws IOException {
    Files.createDirectories(sources());
    Files.createDirectories(resources());
    Files.writeString(root.resolve("pom.xml"), pom());
    Files.writeString(resources().resolve("application.properties"), properties());
    if (!parts.text("schema").isEmpty()) {
      Files.writeString(resources().resolve("schema.sql"), parts.text("schema"));
    }
    Map<String, String> types = new TreeMap<>();
    add("App", "@SpringBootApplication\npublic class App {}\n", types);
    classes.forEach((name, source) -> add(name, source, types));
    if (!parts.text("beans").isEmpty()) {
      String beans = parts.text("beans").indent(2);
      add("Beans", "@Configuration\npublic class Beans {\n" + beans + "}\n", types);
    }
    for (Map.Entry<String, String> type : types.entrySet()) {
      Files.writeString(sources().resolve(type.getKey() + ".java"), withImports(type.getValue()));
    }
  }

  private void add(String name, String source, Map<String, String> types) {
    types.put(name, source);
    Map<String, String> known = parts.table("types");
    known.putAll(COMMON_TYPES);
    for (Map.Entry<String, String> other : known.entrySet()) {
      if (!types.containsKey(other.getKey()) && mentions(source, other.getKey())) {
        add(other.getKey(), other.getValue(), types);
      }
    }
  }

  /**
   * Returns the class of a listener.
   *
   * @param values the type of what it sends
   */
  String listener(String name, String values, boolean transactional, String code) {
    return """
    @Component
    public class %s {
      @Autowired KafkaTemplate<String, %s> kafka;
    %s
      @KafkaListener(topics = "in", groupId = "intake")
      %spublic void on(%s%s) throws Exception {
    %s  }
    }
    """
        .formatted(
            name,
            values,
            fieldsOf(code),
            transactional ? transaction() : "",
            isBatch() ? "List<Event> events" : "Event event",
            added("parameter"),
            code.indent(4));
  }

  /** Returns a bean with one method, which is transactional if the store has a manager. */
  String service(String name, String signature, String code) {
    return """
    @Component
    public class %s {
    %s
      %spublic %s {
    %s  }
    }
    """
        .formatted(name, fieldsOf(code), transaction(), signature, code.indent(4));
  }

  private boolean isBatch() {
    return !parts.text("batch").isEmpty();
  }

  private String fieldsOf(String code) {
    return parts.table("fields").entrySet().stream()
        .filter(field -> mentions(code.replaceAll("\"[^\"]*\"", ""), field.getKey()))
        .map(field -> "  @Autowired %s %s;\n".formatted(field.getValue(), field.getKey()))
        .collect(joining());
  }

  private String transaction() {
    String manager = parts.text("manager");
    String attribute = added("attribute");
    return manager.isEmpty()
        ? ""
        : "@Transactional(%s\"%s\"%s)\n  "
            .formatted(attribute.isEmpty() ? "" : "value = ", manager, attribute);
  }

  /** Returns what a pasted fix adds to a list, with its comma. */
  private String added(String key) {
    return parts.text(key).isEmpty() ? "" : ", " + parts.text(key);
  }

  /** Imports what the source mentions. Of two types with one simple name, the later one wins. */
  private String withImports(String source) {
    Map<String, String> known = new LinkedHashMap<>();
    for (String name : (IMPORTS + parts.text("imports")).split("\\s+", 0)) {
      known.put(name.substring(name.lastIndexOf('.') + 1), name);
    }
    return known.keySet().stream()
        .filter(simpleName -> mentions(source, simpleName))
        .map(known::get)
        .map(name -> boot.startsWith("2.") ? name.replace("jakarta.", "javax.") : name)
        .map("import %s;\n"::formatted)
        .collect(joining("", "package example;\n\n", "\n" + source));
  }

  static boolean mentions(String source, String name) {
    return Pattern.compile("\\b" + name + "\\b").matcher(source).find();
  }

  private String properties() {
    return """
    spring.kafka.consumer.isolation-level=read_committed
    spring.kafka.producer.transaction-id-prefix=intake-${random.uuid}-
    %s%s
    %s%s
    """
        .formatted(
            parts.server().setting(boot),
            parts.text("url"),
            isBatch() ? "spring.kafka.listener.type=batch\n" : "",
            parts.text("properties"));
  }

  /** Returns each dependency as {@code group:artifact}, with a version if Boot's does not fit. */
  List<String> dependencies() {
    String starter = "org.springframework.boot:spring-boot-starter-";
    return Stream.concat(
            Stream.of(
                starter + parts.text("starter"),
                boot.startsWith("4.")
                    ? starter + "kafka"
                    : "org.springframework.kafka:spring-kafka",
                parts.server() == Server.POSTGRESQL ? "org.postgresql:postgresql" : ""),
            Stream.of(parts.text("dependencies").split("\\s+", 0)))
        .filter(artifact -> !artifact.isEmpty())
        .toList();
  }

  String pom() {
    String dependencies =
        dependencies().stream()
            .map(artifact -> artifact.split(":", 0))
            .map(names ->
                "    <dependency><groupId>%s</groupId><artifactId>%s</artifactId>%s</dependency>\n"
                    .formatted(
                        names[0],
                        names[1],
                        names.length > 2 ? "<version>" + names[2] + "</version>" : ""))
            .collect(joining());
    return """
    <project>
      <modelVersion>4.0.0</modelVersion>
      <parent>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-starter-parent</artifactId>
        <version>%s</version>
      </parent>
      <artifactId>intake</artifactId>
      <properties>
        <java.version>17</java.version>
      </properties>
      <dependencies>
    %s  </dependencies>
    </project>
    """
        .formatted(boot, dependencies);
  }
}
