package dev.eoslint.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.rules.BuiltInRules;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A project that the command lints with the built-in rules. */
record ScratchProject(Path root) {

  static final String BASELINE = ".eoslint-baseline.jsonl";
  static final String RELAY = "orders/src/main/java/Relay.java";
  static final String MANIFEST = "k8s/orders.yaml";
  static final String HARDCODED = "hardcoded-transactional-id";
  static final String REPLICAS = "fixed-transactional-id-with-replicas";

  private static final Linter LINTER = new Linter(BuiltInRules.ruleSet());

  /** Creates a project whose only finding is {@link #HARDCODED} in {@link #RELAY}. */
  static ScratchProject create(Path folder) throws IOException {
    ScratchProject project = new ScratchProject(folder.toRealPath().resolve("shop"));
    project.write(".eoslint.yml", "");
    project.write(RELAY, relay("orders-tx"));
    return project;
  }

  static Linter linter() {
    return LINTER;
  }

  static String relay(String transactionalId) {
    return """
    import java.util.Properties;
    import org.apache.kafka.clients.producer.KafkaProducer;

    class Relay {
      public static void main(String[] args) {
        Properties settings = new Properties();
        settings.put("transactional.id", "%s");
        try (var producer = new KafkaProducer<String, String>(settings)) {
          producer.initTransactions();
        }
      }
    }
    """
        .formatted(transactionalId);
  }

  void deploy(int replicas) throws IOException {
    write(
        MANIFEST,
        """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: orders}
        spec:
          replicas: %s
          strategy: {type: Recreate}
          template:
            spec:
              containers:
                - {name: orders, image: shop/orders}
        """
            .formatted(replicas));
  }

  void write(String file, String content) throws IOException {
    new SampleFolder(root).write(file, content);
  }

  String read(String file) throws IOException {
    return Files.readString(root.resolve(file));
  }

  void replace(String file, String old, String replacement) throws IOException {
    assertThat(read(file)).contains(old);
    write(file, read(file).replace(old, replacement));
  }

  void move(String from, String to) throws IOException {
    write(to, read(from));
    Files.delete(root.resolve(from));
  }

  Call.Outcome run(String... arguments) {
    return Call.in(root).with(() -> LINTER).run(arguments);
  }

  /** Runs a check that must complete, and returns {@code "<file> <rule>"} for each finding. */
  List<String> findings(String... arguments) {
    Call.Outcome outcome = run(arguments);
    assertThat(outcome.exitCode()).as(outcome.err()).isBetween(0, 1);
    return outcome
        .out()
        .lines()
        .map(line -> line.replaceAll(":.*\\[(.*)]$", " $1").replace('\\', '/'))
        .toList();
  }

  void commit() throws IOException, InterruptedException {
    git("add", "-A");
    git("commit", "-qm", "Change");
  }

  String git(String... arguments) throws IOException, InterruptedException {
    ProcessBuilder git =
        new ProcessBuilder(
            "git",
            "-c",
            "user.name=Test",
            "-c",
            "user.email=test@example.com",
            "-c",
            "commit.gpgsign=false");
    git.command().addAll(List.of(arguments));
    git.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
    Process process = git.directory(root.toFile()).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }

  /** Replaces the defaults of a transactional Spring container, which would each give an info. */
  void setUpContainers() throws IOException {
    write(
        "src/main/java/Containers.java",
        """
        import org.springframework.kafka.config.ContainerCustomizer;
        import org.springframework.kafka.listener.*;
        import org.springframework.util.backoff.FixedBackOff;

        @org.springframework.context.annotation.Configuration
        class Containers {
          @org.springframework.context.annotation.Bean
          AfterRollbackProcessor<Object, Object> retry() {
            return new DefaultAfterRollbackProcessor<>(new FixedBackOff(500, Long.MAX_VALUE));
          }

          @org.springframework.context.annotation.Bean
          ContainerCustomizer<Object, Object, ConcurrentMessageListenerContainer<Object, Object>> stop() {
            return each -> each.getContainerProperties().setStopContainerWhenFenced(true);
          }
        }
        """);
  }
}
