package dev.eoslint.fix;

import static dev.eoslint.fix.FixProject.RELAY;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A faulty error handler around a producer fails the build until it is really cured. */
final class ErrorHandlerCuresTest {
  private static final String REUSED = "producer-reused-after-fatal-error";
  private static final String FIELD = "private Producer<String, String> producer = open();";
  private static final String BEGIN = "producer.beginTransaction();";

  private FixProject project;

  @BeforeEach
  void createProject(@TempDir Path root) {
    project = new FixProject(root);
  }

  @ParameterizedTest
  @ValueSource(strings = {"@PostMapping", "@Scheduled(fixedDelay = 1000)"})
  void producerClosedAfterFencingBreaksTheNextCall(String trigger) throws IOException {
    service("catch (ProducerFencedException e) { producer.close(); }");
    project.replace(RELAY, "@PostMapping", trigger);
    assertThat(project.failing()).containsExactly(REUSED);

    project.replace(RELAY, "producer.close();", "producer.close(); System.exit(1);");
    assertThat(project.failing()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "e.printStackTrace();",
        "producer.close(); return;",
        "failures++; producer.close();"
      })
  void handlerThatLetsTheServiceGoOnIsNoCure(String handler) throws IOException {
    service("catch (ProducerFencedException e) { " + handler + " }");
    project.replace(RELAY, FIELD, FIELD + " private int failures;");

    assertThat(project.failing()).contains(REUSED);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "producer = open();",
        "context.close();",
        "org.springframework.boot.SpringApplication.exit(context);",
        "new Thread(() -> System.exit(1)).start();"
      })
  void replacingTheProducerOrStoppingIsACure(String cure) throws IOException {
    service("catch (ProducerFencedException e) { producer.close(); " + cure + " }");
    project.replace(
        RELAY,
        FIELD,
        FIELD + " org.springframework.context.ConfigurableApplicationContext context;");

    assertThat(project.failing()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "boolean fenced;, fenced = true;, if (fenced) return;",
    "boolean fenced;, fenced = true;, while (fenced) wait();",
    "boolean fenced;, fenced = true;, com.google.common.base.Preconditions.checkState(!fenced);",
    "AtomicBoolean fenced = new AtomicBoolean();, fenced.set(true);, if (fenced.get()) return;"
  })
  void flagThatTurnsLaterCallsAwayIsACure(String flag, String set, String test) throws IOException {
    service("catch (ProducerFencedException e) { producer.close(); " + set + " }");
    project.replace(RELAY, FIELD, FIELD + flag).replace(RELAY, BEGIN, test + BEGIN);

    assertThat(project.failing()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "| OutOfOrderSequenceException | AuthorizationException"})
  void abortForFatalErrorsAloneFailsTheBuildUntilItIsRemoved(String more) throws IOException {
    service(
        "catch (ProducerFencedException %s e) { producer.abortTransaction(); producer.close(); System.exit(1); }"
            .formatted(more));
    assertThat(project.failing()).containsExactly("abort-on-fatal-error");
    assertThat(project.adviceOf("abort-on-fatal-error")).startsWith("Remove the abort");

    project.replace(RELAY, "producer.abortTransaction();", "");
    assertThat(project.failing()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"throw e;", "producer.close(); throw new IllegalStateException(e);"})
  void rethrowingLeavesAnInfoSinceAnErrorHandlerMayStopTheService(String handler)
      throws IOException {
    service("catch (ProducerFencedException e) { " + handler + " }");

    assertThat(project.defaultFindings()).anyMatch(finding -> finding.rule().equals(REUSED));
    assertThat(project.failing()).isEmpty();
  }

  @Test
  void pooledBeanKeepsItsClosedProducerButOneOfARequestDoesNot() throws IOException {
    service("catch (ProducerFencedException e) { producer.close(); }");
    project
        .replace(RELAY, "@PostMapping", "@jakarta.ws.rs.POST")
        .replace(RELAY, "@RestController", "@jakarta.ejb.Stateless");
    assertThat(project.failing()).contains(REUSED);

    project.replace(RELAY, "ejb.Stateless", "enterprise.context.RequestScoped");
    assertThat(project.failing()).doesNotContain(REUSED);
  }

  @Test
  void abortThatAlsoServesOtherFailuresStaysLowered() throws IOException {
    service(
        "catch (ProducerFencedException | SerializationException e) { producer.abortTransaction(); throw e; }");

    assertThat(project.rules()).contains("abort-on-fatal-error");
    assertThat(project.failing()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "get(); ExecutionException",
        "get(5, TimeUnit.SECONDS); java.util.concurrent.TimeoutException"
      })
  void failedWaitForASendNeedsAnAbort(String wait, String exception) throws IOException {
    service("catch (" + exception + " e) { e.printStackTrace(); }");
    project.replace(RELAY, "\"entry\"));", "\"entry\"))." + wait + ";");
    assertThat(project.failing()).contains("transaction-not-completed");

    project.replace(RELAY, "e.printStackTrace();", "producer.abortTransaction(); throw e;");
    assertThat(project.failing()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "T value; T get() { if (value == null) value = source.get(); return value; }",
        "T value; boolean made; T get() { if (!made) { value = source.get(); made = true; } return value; }",
        "Optional<T> value = Optional.empty(); T get() { if (value.isEmpty()) value = Optional.of(source.get()); return value.get(); }",
        "AtomicReference<T> value = new AtomicReference<>(); T get() { return value.updateAndGet(it -> it == null ? source.get() : it); }",
        "Map<String, T> value = new HashMap<>(); T get() { return value.computeIfAbsent(\"it\", key -> source.get()); }",
        "T get() { T value = source.get(); source = () -> value; return value; }"
      })
  void producerInAGenericLazyHolderIsOneProducer(String members) throws IOException {
    type(
        "",
        """
        static class Lazy<T> {
          java.util.function.Supplier<T> source;
          Lazy(java.util.function.Supplier<T> source) { this.source = source; }
          %s
        }
        final Lazy<Producer<String, String>> lazy = new Lazy<>(Relay::open);
        void run(String[] values) {
          for (String value : values) {
            try {
              lazy.get().beginTransaction();
              lazy.get().send(new ProducerRecord<>("journal", value));
              lazy.get().commitTransaction();
            } catch (ProducerFencedException | org.apache.kafka.common.errors.TimeoutException | InterruptException e) {
              lazy.get().close();
              throw e;
            } catch (org.apache.kafka.common.KafkaException e) {
              lazy.get().abortTransaction();
              throw e;
            }
          }
          lazy.get().close();
        }
        public static void main(String[] args) { new Relay().run(args); }
        """
            .formatted(members));

    assertThat(project.failing()).isEmpty();
  }

  @Test
  void tasksThatReplaceAFencedProducerDoNotEachCreateOne() throws IOException {
    type(
        "",
        FIELD
            + """
            void write(String value) {
              try {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>("journal", value));
                producer.commitTransaction();
              } catch (ProducerFencedException e) {
                producer.close();
                producer = open();
              }
            }
            public static void main(String[] args) {
              Relay relay = new Relay();
              var pool = java.util.concurrent.Executors.newFixedThreadPool(4);
              for (String value : args) {
                pool.submit(() -> relay.write(value));
              }
            }
            """);

    assertThat(project.failing()).doesNotContain("transactional-id-shared-in-process");
  }

  @Test
  void fencingOfOneProducerDoesNotBreakAnotherWithAnOpenTransaction() throws IOException {
    type(
        "",
        FIELD
            + """
            void write(String value) {
              try {
                producer.beginTransaction();
                if (value.isEmpty()) {
                  return;
                }
                producer.send(new ProducerRecord<>("journal", value));
                producer.commitTransaction();
              } catch (ProducerFencedException e) {
                producer.close();
                producer = open();
              }
            }
            public static void main(String[] args) {
              Relay orders = new Relay();
              Relay audit = new Relay();
              for (String value : args) {
                orders.write(value);
                audit.write(value);
              }
            }
            """);

    assertThat(project.failing()).contains("transaction-not-completed").doesNotContain(REUSED);
  }

  private void service(String handler) throws IOException {
    type(
        "@RestController",
        """
        %s
        @PostMapping
        synchronized void write() throws Exception {
          try {
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("journal", "entry"));
            producer.commitTransaction();
          } %s
        }
        """
            .formatted(FIELD, handler));
  }

  private void type(String annotation, String members) throws IOException {
    project.write(
        RELAY,
        """
        import java.util.*;
        import java.util.concurrent.ExecutionException;
        import java.util.concurrent.TimeUnit;
        import java.util.concurrent.atomic.*;
        import org.apache.kafka.clients.producer.*;
        import org.apache.kafka.common.errors.*;
        import org.springframework.scheduling.annotation.Scheduled;
        import org.springframework.web.bind.annotation.*;
        %s
        class Relay {
          %s
          static Producer<String, String> open() {
            Producer<String, String> made =
                new KafkaProducer<>(Map.of("transactional.id", "relay-" + System.getenv("HOSTNAME")));
            made.initTransactions();
            return made;
          }
        }
        """
            .formatted(annotation, members));
  }
}
