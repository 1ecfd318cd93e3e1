package dev.eoslint.proofs;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.Severity;
import java.io.Closeable;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** A service that is linted, gets the code of its findings pasted in, and is compiled and run. */
final class PastedService {

  /** What an editor would import for a name. */
  private static final String IMPORTS =
      """
      java.util.List java.util.Map java.util.function.BiConsumer
      org.apache.kafka.clients.consumer.ConsumerRecord
      org.apache.kafka.clients.consumer.OffsetAndMetadata
      org.apache.kafka.common.TopicPartition
      org.apache.kafka.common.serialization.ByteArraySerializer
      org.springframework.beans.factory.annotation.Autowired
      org.springframework.beans.factory.annotation.Qualifier
      org.springframework.beans.factory.annotation.Value
      org.springframework.boot.CommandLineRunner
      org.springframework.boot.autoconfigure.SpringBootApplication
      org.springframework.context.annotation.Bean
      org.springframework.context.annotation.Configuration
      org.springframework.context.annotation.Primary
      org.springframework.kafka.annotation.KafkaListener
      org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory
      org.springframework.kafka.config.ContainerCustomizer
      org.springframework.kafka.config.KafkaListenerEndpointRegistry
      org.springframework.kafka.core.ConsumerFactory
      org.springframework.kafka.core.DefaultKafkaProducerFactory
      org.springframework.kafka.core.KafkaTemplate
      org.springframework.kafka.core.ProducerFactory
      org.springframework.kafka.listener.AfterRollbackProcessor
      org.springframework.kafka.listener.ConcurrentMessageListenerContainer
      org.springframework.kafka.listener.ConsumerAwareRecordRecoverer
      org.springframework.kafka.listener.ConsumerRecordRecoverer
      org.springframework.kafka.listener.DeadLetterPublishingRecoverer
      org.springframework.kafka.listener.DefaultAfterRollbackProcessor
      org.springframework.kafka.listener.DefaultErrorHandler
      org.springframework.kafka.transaction.KafkaAwareTransactionManager
      org.springframework.kafka.transaction.KafkaTransactionManager
      org.springframework.stereotype.Component
      org.springframework.util.backoff.FixedBackOff
      """;

  private static final String READ_COMMITTED =
      "spring.kafka.consumer.isolation-level=read_committed";

  private static final JavaCompiler COMPILER = ToolProvider.getSystemJavaCompiler();

  private final BootRelease release;
  private final Broker broker;
  private final Path root;
  private final String name = "pasted-" + UUID.randomUUID();
  private final Map<String, String> classes = new TreeMap<>();
  private final List<String> properties = new ArrayList<>();

  PastedService(BootRelease release, Broker broker, Path root) {
    this.release = release;
    this.broker = broker;
    this.root = root;
    classes.put("App", "@SpringBootApplication\npublic class App {}\n");
    with("input=" + name)
        .with("spring.kafka.bootstrap-servers=" + broker.bootstrapServers())
        .with("spring.kafka.consumer.group-id=" + name)
        .with("spring.kafka.consumer.auto-offset-reset=earliest")
        .with("spring.kafka.consumer.fetch-max-wait=20ms")
        .with(READ_COMMITTED)
        .with("spring.kafka.listener.poll-timeout=100ms");
  }

  PastedService with(String property) {
    properties.add(property);
    return this;
  }

  PastedService withoutIsolationLevel() {
    properties.remove(READ_COMMITTED);
    return this;
  }

  PastedService transactional() {
    return with("spring.kafka.producer.transaction-id-prefix=" + name + "-${random.uuid}-");
  }

  /** Adds a class, whose source may begin with imports of its own. */
  void add(String type, String source) {
    classes.put(type, source);
  }

  void replace(String type, String old, String code) {
    assertThat(classes.get(type)).contains(old);
    classes.put(type, classes.get(type).replace(old, code));
  }

  /** Creates a topic whose name is that of the property {@code input} with a suffix. */
  Topic createTopic(String suffix) {
    return broker.createTopic(name + suffix);
  }

  long committedOffset(Topic input) {
    return broker.group(name).offset(input);
  }

  /** Returns the findings of the default gate, infos included. */
  List<Finding> findings() throws IOException {
    write();
    return Linting.lint(root, LintSettings.defaults()).unfolded();
  }

  List<Finding> failing() throws IOException {
    return findings().stream().filter(each -> each.severity() != Severity.INFO).toList();
  }

  /** Returns the code of the first finding of a rule. */
  String codeOf(String rule) throws IOException {
    List<Finding> all = findings();
    List<Finding> found = all.stream().filter(each -> each.rule().equals(rule)).toList();
    assertThat(found).as("%s among %s", rule, all).isNotEmpty();
    return codeOf(found.get(0));
  }

  static String codeOf(Finding finding) {
    return finding
        .fixDetails()
        .snippet()
        .orElseThrow(() -> new AssertionError("No code in " + finding))
        .text();
  }

  /** A service that has started, with its Spring context. */
  record Running(Closeable context, URLClassLoader loader) implements Closeable {
    Object bean(String name) throws ReflectiveOperationException {
      return context.getClass().getMethod("getBean", String.class).invoke(context, name);
    }

    @Override
    public void close() throws IOException {
      try (loader) {
        context.close();
      }
    }
  }

  /** Compiles and starts the service. */
  Running start() throws Exception {
    URL[] folders = {compile().toUri().toURL(), root.resolve("src/main/resources").toUri().toURL()};
    URLClassLoader loader = new URLClassLoader(folders, release.loader());
    String[] arguments = {
      "--logging.level.root=off",
      "--spring.main.banner-mode=off",
      "--spring.main.register-shutdown-hook=false",
      "--spring.main.web-application-type=none"
    };
    Thread thread = Thread.currentThread();
    ClassLoader outer = thread.getContextClassLoader();
    thread.setContextClassLoader(loader);
    try {
      Closeable context =
          (Closeable)
              loader
                  .loadClass("org.springframework.boot.SpringApplication")
                  .getMethod("run", Class.class, String[].class)
                  .invoke(null, loader.loadClass("example.App"), arguments);
      return new Running(context, loader);
    } finally {
      thread.setContextClassLoader(outer);
    }
  }

  private Path compile() throws IOException, InterruptedException {
    List<Path> sources = write();
    Path output = Files.createDirectories(root.resolve("target/classes"));
    // Older releases of Spring cannot read newer class files.
    List<String> options =
        List.of(
            "--release=17",
            "-parameters",
            "-proc:none",
            "-cp",
            release.classPath(),
            "-d",
            output.toString());
    StringWriter errors = new StringWriter();
    try (StandardJavaFileManager files =
        COMPILER.getStandardFileManager(null, Locale.ROOT, StandardCharsets.UTF_8)) {
      var units = files.getJavaFileObjectsFromPaths(sources);
      boolean compiled = COMPILER.getTask(errors, files, null, options, null, units).call();
      assertThat(compiled).as("%s", errors).isTrue();
    }
    return output;
  }

  /** Writes the project, and returns its Java files. */
  private List<Path> write() throws IOException {
    Path resources = Files.createDirectories(root.resolve("src/main/resources"));
    Path folder = Files.createDirectories(root.resolve("src/main/java/example"));
    Files.writeString(root.resolve("pom.xml"), release.pom());
    Files.write(resources.resolve("application.properties"), properties);
    List<Path> sources = new ArrayList<>();
    for (Map.Entry<String, String> type : classes.entrySet()) {
      Path file = folder.resolve(type.getKey() + ".java");
      sources.add(Files.writeString(file, withImports(type.getValue())));
    }
    return sources;
  }

  private static String withImports(String source) {
    return Stream.of(IMPORTS.split("\\s+", 0))
        .filter(type ->
            Pattern.compile("\\b" + type.substring(type.lastIndexOf('.') + 1) + "\\b")
                .matcher(source)
                .find())
        .map("import %s;\n"::formatted)
        .collect(joining("", "package example;\n\n", source));
  }
}
