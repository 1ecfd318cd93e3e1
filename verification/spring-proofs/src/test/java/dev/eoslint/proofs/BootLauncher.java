package dev.eoslint.proofs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.data.jpa.JpaRepositoriesAutoConfiguration;
import org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;

/** Starts a program with Spring Boot, on topics of its own. */
final class BootLauncher {
  private final BootProgram program;
  private final Broker broker;
  private final String name = "proof-" + UUID.randomUUID();

  BootLauncher(BootProgram program, Broker broker) {
    this.program = program;
    this.broker = broker;
  }

  BootApplication start(String... addresses) {
    BootProject project = program.project();
    Path folder = Machine.temporaryFolder();
    try {
      Path file = project.write(folder, name, broker.bootstrapServers(), addresses);
      createTopics();
      String excluded =
          project.usesJpa()
              ? ""
              : HibernateJpaAutoConfiguration.class.getName()
                  + ","
                  + JpaRepositoriesAutoConfiguration.class.getName();
      ConfigurableApplicationContext context =
          new SpringApplication(project.beans().toArray(Class<?>[]::new))
              .run(
                  "--spring.config.location=" + file.toUri(),
                  "--spring.autoconfigure.exclude=" + excluded,
                  "--POD_NAME=" + name);
      return new BootApplication(context, broker, name, program);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      Machine.delete(folder);
    }
  }

  private void createTopics() {
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
      Results.of(
          admin
              .createTopics(
                  List.of(
                      topic(""),
                      topic("-retry"),
                      topic("-dlt"),
                      topic("-out").configs(program.project().outputConfig())))
              .all());
    }
  }

  private NewTopic topic(String suffix) {
    return new NewTopic(name + suffix, 1, (short) 1);
  }
}
