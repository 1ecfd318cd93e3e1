package dev.eoslint.stores;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringWriter;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.kafka.mock.MockProducerFactory;
import org.springframework.kafka.transaction.KafkaTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionStatus;

/**
 * A compiled project under Spring Boot. Only the producer is a mock, and {@link #deliver} stands in
 * for the listener container.
 */
final class Service implements AutoCloseable {

  private static final JavaCompiler COMPILER = ToolProvider.getSystemJavaCompiler();
  private static final StandardJavaFileManager FILES =
      COMPILER.getStandardFileManager(null, Locale.ROOT, StandardCharsets.UTF_8);

  /** All libraries share the class path, so these packages of Boot stand for a starter. */
  private static final Map<String, String> AUTO_CONFIGURATIONS =
      Map.of(
          "jdbc", "jdbc|sql",
          "jooq", "jdbc|sql|jooq",
          "data-jdbc", "jdbc|sql|data.jdbc",
          "data-jpa", "jdbc|sql|orm.jpa|data.jpa",
          "data-mongodb", "mongo|data.mongo",
          "data-redis", "data.redis");

  private final ClassLoader outer = Thread.currentThread().getContextClassLoader();
  private final List<MockProducer<String, String>> producers = new ArrayList<>();
  private final URLClassLoader loader;
  private ConfigurableApplicationContext context;

  /** What a delivery has sent, and what kept that from committing. */
  record Attempt(List<ProducerRecord<String, String>> sent, Optional<Throwable> failure) {}

  Service(Project project) throws IOException {
    URL[] classPath = {compile(project).toUri().toURL(), project.resources().toUri().toURL()};
    loader = new URLClassLoader(classPath, outer);
  }

  void start(String starter, int port) throws ClassNotFoundException {
    Thread.currentThread().setContextClassLoader(loader);
    MockProducerFactory<String, String> factory =
        new MockProducerFactory<>((transactional, id) -> newProducer(), "intake");
    context =
        new SpringApplicationBuilder(loader.loadClass("example.App"))
            .initializers(all -> all.getBeanFactory().registerSingleton("producers", factory))
            .registerShutdownHook(false)
            .run(
                "--store.port=" + port,
                "--spring.autoconfigure.exclude=" + outsideOf(starter),
                "--spring.datasource.hikari.minimum-idle=0",
                "--spring.kafka.admin.auto-create=false",
                "--spring.kafka.listener.auto-startup=false",
                "--spring.main.banner-mode=off",
                "--spring.sql.init.mode=always",
                "--logging.level.root=off");
  }

  /** Calls the listener in a Kafka transaction, which aborts afterward unless it may commit. */
  Attempt deliver(boolean mayCommit) throws ReflectiveOperationException {
    Class<?> event = loader.loadClass("example.Event");
    Object payload = event.getConstructors()[0].newInstance("e1", "ann", 5L);
    Object listener = context.getBean("intake");
    Method on =
        Arrays.stream(listener.getClass().getMethods())
            .filter(method -> method.getName().equals("on"))
            .findFirst()
            .orElseThrow();
    Object records =
        on.getParameterTypes()[0] == List.class
            ? List.of(payload, event.getConstructors()[0].newInstance("e2", "ann", 7L))
            : payload;
    // A pasted fix may have added the record as a parameter.
    Object[] arguments = {records, new ConsumerRecord<>("in", 0, 0, "ann", payload)};
    PlatformTransactionManager kafka = context.getBean(KafkaTransactionManager.class);
    producers.clear();
    TransactionStatus transaction = kafka.getTransaction(null);
    try {
      on.invoke(listener, Arrays.copyOf(arguments, on.getParameterCount()));
    } catch (InvocationTargetException failed) {
      kafka.rollback(transaction);
      return new Attempt(List.of(), Optional.of(failed.getCause()));
    }
    MockProducer<String, String> producer = producers.get(0);
    if (mayCommit) {
      kafka.commit(transaction);
      return new Attempt(producer.history(), Optional.empty());
    }
    Attempt aborted = new Attempt(producer.uncommittedRecords(), Optional.empty());
    kafka.rollback(transaction);
    return aborted;
  }

  @Override
  public void close() throws IOException {
    if (context != null) {
      context.close();
    }
    Thread.currentThread().setContextClassLoader(outer);
    loader.close();
  }

  private MockProducer<String, String> newProducer() {
    MockProducer<String, String> producer =
        new MockProducer<>(true, null, new StringSerializer(), new StringSerializer());
    producer.initTransactions();
    producers.add(producer);
    return producer;
  }

  private String outsideOf(String starter) {
    String kept =
        ".*autoconfigure\\.(aop|context|dao|kafka|transaction|%s)\\..*"
            .formatted(AUTO_CONFIGURATIONS.get(starter));
    return ImportCandidates.load(AutoConfiguration.class, outer).getCandidates().stream()
        .filter(name -> !name.matches(kept))
        .collect(joining(","));
  }

  static Path compile(Project project) throws IOException {
    Path classes = Files.createDirectories(project.root().resolve("target/classes"));
    List<String> options = List.of("-parameters", "-proc:none", "-d", classes.toString());
    StringWriter errors = new StringWriter();
    try (Stream<Path> sources = Files.list(project.sources())) {
      var units = FILES.getJavaFileObjectsFromPaths(sources.toList());
      boolean compiled = COMPILER.getTask(errors, FILES, null, options, null, units).call();
      assertThat(compiled).as("%s", errors).isTrue();
    }
    return classes;
  }
}
