package dev.eoslint.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Repositories that lie side by side and share one folder of maps. */
record Repositories(Path folder) {

  static final String SETTINGS = ".eoslint.yml";
  static final String PROPERTIES = "src/main/resources/application.properties";
  static final String PREFIX = "spring.kafka.producer.transaction-id-prefix=";
  static final String COMMITTED = "spring.kafka.consumer.isolation-level=read_committed\n";
  static final String SERVERS = "spring.kafka.bootstrap-servers=";

  /** Creates a Spring service with one listener, which sends nothing if {@code output} is empty. */
  ScratchProject service(String name, String input, String output, String properties)
      throws IOException {
    ScratchProject project = new ScratchProject(folder.toRealPath().resolve(name));
    Files.createDirectories(folder.resolve("maps"));
    project.write(SETTINGS, "peers: [../maps]\n");
    project.write("pom.xml", pom("com.acme", name));
    project.write(PROPERTIES, "spring.kafka.consumer.group-id=" + name + "\n" + properties + "\n");
    project.write(
        "src/main/java/com/acme/Relay.java",
        """
        package com.acme;

        import org.springframework.boot.autoconfigure.SpringBootApplication;
        import org.springframework.kafka.annotation.KafkaListener;
        import org.springframework.kafka.core.KafkaTemplate;

        @SpringBootApplication
        class Relay {
          private final KafkaTemplate<String, String> template;

          Relay(KafkaTemplate<String, String> template) {
            this.template = template;
          }

          @KafkaListener(topics = "%s")
          void on(String message) {
            %s
          }
        }
        """
            .formatted(
                input,
                output.isEmpty() ? "" : "template.send(\"" + output + "\", message).join();"));
    return project;
  }

  /** Creates the service that writes {@code payments} in transactions, and publishes its map. */
  ScratchProject orders(String properties) throws IOException {
    return publish(
        service("orders", "carts", "payments", COMMITTED + PREFIX + "shop-\n" + properties));
  }

  ScratchProject publish(ScratchProject project) {
    Call.Outcome outcome =
        project.run("map", "--format=json=../maps/" + project.root().getFileName() + ".json");
    assertThat(outcome.exitCode()).as(outcome.err()).isZero();
    return project;
  }

  Path map(String name) {
    return folder.resolve("maps").resolve(name + ".json");
  }

  static String pom(String group, String name) {
    return "<project><modelVersion>4.0.0</modelVersion><groupId>%s</groupId><artifactId>%s</artifactId><version>1</version></project>"
        .formatted(group, name);
  }
}
