package dev.eoslint.stores;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.boot.SpringBootVersion;

/** The Spring Boot service around an idiom. The same files are linted and run. */
record Project(Idiom idiom, Path root) {

  private static final String IMPORTS =
      """
      java.time.Duration java.util.List java.util.UUID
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

  static Project write(Idiom idiom, Path root) throws IOException {
    Project project = new Project(idiom, root);
    project.writeFiles();
    return project;
  }

  Path sources() {
    return root.resolve("src/main/java/example");
  }

  Path resources() {
    return root.resolve("src/main/resources");
  }

  private void writeFiles() throws IOException {
    Files.createDirectories(sources());
    Files.createDirectories(resources());
    Files.writeString(root.resolve("pom.xml"), pom());
    Files.writeString(resources().resolve("application.properties"), properties());
    if (!idiom.text("schema").isEmpty()) {
      Files.writeString(resources().resolve("schema.sql"), idiom.text("schema"));
    }
    Map<String, String> types = new TreeMap<>();
    add("App", "@SpringBootApplication\npublic class App {}\n", types);
    add("Event", "public record Event(String eventId, String account, long amount) {}\n", types);
    add("Intake", listener(), types);
    if (!idiom.text("beans").isEmpty()) {
      String beans = idiom.text("beans").indent(2);
      add("Beans", "@Configuration\npublic class Beans {\n" + beans + "}\n", types);
    }
    for (Map.Entry<String, String> type : types.entrySet()) {
      Files.writeString(sources().resolve(type.getKey() + ".java"), withImports(type.getValue()));
    }
  }

  private void add(String name, String source, Map<String, String> types) {
    types.put(name, source);
    for (Map.Entry<String, String> other : idiom.table("types").entrySet()) {
      if (!types.containsKey(other.getKey()) && mentions(source, other.getKey())) {
        add(other.getKey(), other.getValue(), types);
      }
    }
  }

  private String listener() {
    String code = idiom.text("code").strip();
    String fields =
        idiom.table("fields").entrySet().stream()
            .filter(field -> mentions(code, field.getKey()))
            .map(field -> "  @Autowired %s %s;\n".formatted(field.getValue(), field.getKey()))
            .collect(joining());
    String manager = idiom.text("manager");
    String send = mentions(code, "kafka") ? "" : "\nkafka.send(\"out\", event.account());";
    return """
    @Component
    public class Intake {
      @Autowired KafkaTemplate<String, String> kafka;
    %s
      @KafkaListener(topics = "in", groupId = "intake")
      %spublic void on(Event event) throws Exception {
    %s  }
    }
    """
        .formatted(
            fields,
            manager.isEmpty() ? "" : "@Transactional(\"%s\")\n  ".formatted(manager),
            (code + send).indent(4));
  }

  private String withImports(String source) {
    return Stream.of((IMPORTS + idiom.text("imports")).split("\\s+", 0))
        .filter(name -> mentions(source, name.substring(name.lastIndexOf('.') + 1)))
        .map("import %s;\n"::formatted)
        .collect(joining("", "package example;\n\n", "\n" + source));
  }

  private static boolean mentions(String source, String name) {
    return Pattern.compile("\\b" + name + "\\b").matcher(source).find();
  }

  private String properties() {
    return """
    spring.kafka.consumer.isolation-level=read_committed
    spring.kafka.producer.transaction-id-prefix=intake-${random.uuid}-
    %s%s
    %s
    """
        .formatted(idiom.server().setting(), idiom.text("url"), idiom.text("properties"));
  }

  private String pom() {
    return """
    <project>
      <modelVersion>4.0.0</modelVersion>
      <parent>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-starter-parent</artifactId>
        <version>%s</version>
      </parent>
      <artifactId>intake</artifactId>
      <dependencies>
        <dependency>
          <groupId>org.springframework.boot</groupId>
          <artifactId>spring-boot-starter-%s</artifactId>
        </dependency>
        <dependency>
          <groupId>org.springframework.kafka</groupId>
          <artifactId>spring-kafka</artifactId>
        </dependency>
      </dependencies>
    </project>
    """
        .formatted(SpringBootVersion.getVersion(), idiom.text("starter"));
  }
}
