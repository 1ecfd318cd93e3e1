package dev.eoslint.differential.environments;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.boot.SpringBootVersion;

/** The code of a service, its image, and the settings in its jar. */
final class Application {
  static final String LISTENER = "src/main/java/com/acme/Relay.java";
  static final String RESOURCES = "src/main/resources/";

  final Map<String, String> defaults = new LinkedHashMap<>();
  private final Map<String, Map<String, String>> profiles = new LinkedHashMap<>();

  Map<String, String> profile(String name) {
    return profiles.computeIfAbsent(name, _ -> new LinkedHashMap<>());
  }

  Map<String, String> files(Plan plan, Choices choices) {
    Map<String, String> files = settingsFiles(choices);
    files.put("pom.xml", pom(plan.name));
    files.put(
        "Dockerfile",
        """
        FROM eclipse-temurin:17-jre
        WORKDIR %s
        COPY target/*.jar app.jar
        ENTRYPOINT ["java", "-jar", "app.jar"]
        """
            .formatted(plan.workingFolder));
    files.put(
        "src/main/java/com/acme/Main.java",
        """
        package com.acme;

        import org.springframework.boot.SpringApplication;
        import org.springframework.boot.autoconfigure.SpringBootApplication;

        @SpringBootApplication
        public class Main {
          public static void main(String[] args) {
            SpringApplication.run(Main.class, args);
          }
        }
        """);
    files.put(
        LISTENER,
        """
        package com.acme;

        import org.springframework.kafka.annotation.KafkaListener;
        import org.springframework.kafka.core.KafkaTemplate;
        import org.springframework.stereotype.Component;

        @Component
        public class Relay {
          private final KafkaTemplate<String, String> template;

          public Relay(KafkaTemplate<String, String> template) {
            this.template = template;
          }

          @KafkaListener(topics = "orders", groupId = "relay")
          public void relay(String order) {
            template.send("accepted-orders", order);
          }
        }
        """);
    return files;
  }

  private Map<String, String> settingsFiles(Choices choices) {
    String extension = choices.oneOf(".yml", ".yml", ".yaml", ".properties", ".properties");
    String main = RESOURCES + "application" + extension;
    String separator = extension.equals(".properties") ? "#---\n" : "---\n";
    boolean oneFile = !profiles.isEmpty() && choices.has("profile-documents", 20);
    Map<String, String> files = new TreeMap<>();
    files.put(main, Documents.settingsFile(main, defaults));
    profiles.forEach((profile, settings) -> {
      if (oneFile) {
        Map<String, String> document = new LinkedHashMap<>();
        document.put("spring.config.activate.on-profile", profile);
        document.putAll(settings);
        files.merge(main, separator + Documents.settingsFile(main, document), String::concat);
      } else {
        String file = RESOURCES + "application-" + profile + extension;
        files.put(file, Documents.settingsFile(file, settings));
      }
    });
    return files;
  }

  static String pom(String name) {
    return """
    <project xmlns="http://maven.apache.org/POM/4.0.0">
      <modelVersion>4.0.0</modelVersion>
      <parent>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-starter-parent</artifactId>
        <version>%s</version>
      </parent>
      <groupId>com.acme</groupId>
      <artifactId>%s</artifactId>
      <version>1.4.0</version>
      <dependencies>
        <dependency>
          <groupId>org.springframework.boot</groupId>
          <artifactId>spring-boot-starter</artifactId>
        </dependency>
        <dependency>
          <groupId>org.springframework.kafka</groupId>
          <artifactId>spring-kafka</artifactId>
        </dependency>
      </dependencies>
    </project>
    """
        .formatted(SpringBootVersion.getVersion(), name);
  }
}
