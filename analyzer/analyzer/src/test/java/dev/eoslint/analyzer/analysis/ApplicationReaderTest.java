package dev.eoslint.analyzer.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.dialect.spi.Dialect;
import dev.eoslint.analyzer.dialect.spi.DialectSession;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.interpreter.Budget;
import dev.eoslint.analyzer.engine.interpreter.Interpreter;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.spi.FrameworkModel;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Producer;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ApplicationReaderTest {
  private static final String PUBLISHER =
      """
      class Publisher {
        void publish(String topic) {
          new KafkaProducer<>(Map.of("bootstrap.servers", "kafka:9092"))
              .send(new ProducerRecord<>(topic, "value"));
        }
      }
      """;

  private SampleMonorepo repo;

  @BeforeEach
  void createRepository(@TempDir Path folder) {
    repo = new SampleMonorepo(folder);
  }

  private void writer(String module, String topic) {
    repo.type(
        module, "Main", "class Main { void run() { new Publisher().publish(" + topic + "); } }");
  }

  private static List<String> topics(ReadApplication read) {
    return read.application().plainSends().stream()
        .map(send -> send.topic().text().orElse("?"))
        .toList();
  }

  @Test
  void sharedCodeRunsInTheContextOfEachApplicationAndNotAlone() {
    repo.module("lib");
    repo.type("lib", "Publisher", PUBLISHER);
    for (String name : List.of("a", "b")) {
      repo.module(name, "lib");
      writer(name, '"' + name + '"');
    }

    assertThat(topics(repo.read(""))).containsExactly("a", "b");
  }

  @Test
  void sharedCodeThatNoApplicationUsesRunsOnce() {
    repo.module("lib");
    repo.type("lib", "Publisher", PUBLISHER);
    for (String name : List.of("a", "b")) {
      repo.module(name, "lib");
      repo.type(name, "Main", "class Main {}");
    }

    assertThat(topics(repo.read(""))).containsExactly("?");
  }

  @Test
  void sharedCodeCallsBackIntoEachApplication() {
    repo.module("lib");
    repo.type("lib", "Router", "interface Router { String topic(); }");
    repo.type(
        "lib",
        "Relay",
        """
        class Relay {
          Router router;
          void run() {
            new KafkaProducer<>(Map.of("bootstrap.servers", "kafka:9092"))
                .send(new ProducerRecord<>(router.topic(), "value"));
          }
        }
        """);
    for (String name : List.of("a", "b")) {
      repo.module(name, "lib");
      repo.type(
          name,
          "Own",
          "class Own implements Router { public String topic() { return \"" + name + "\"; } }");
    }

    assertThat(topics(repo.read(""))).containsExactly("a", "b");
  }

  @Test
  void codeThatOnlyAnotherServiceCreatesRunsOnlyThere() {
    serviceWithRelayAndDependent("");

    assertThat(topics(repo.read(""))).containsExactly("?");
  }

  @Test
  void codeOfAnotherServiceRunsInAnApplicationThatNamesIt() {
    serviceWithRelayAndDependent("");
    repo.type("app", "Wiring", "class Wiring { Class<?> started = Relay.class; }");

    assertThat(topics(repo.read(""))).contains("app");
  }

  @Test
  void componentOfAnotherServiceMayRunInAnApplicationThatDependsOnIt() {
    serviceWithRelayAndDependent("@org.springframework.stereotype.Component");

    assertThat(topics(repo.read(""))).contains("app");
  }

  private void serviceWithRelayAndDependent(String annotation) {
    repo.module("service");
    repo.type("service", "Router", "interface Router { String topic(); }");
    repo.type(
        "service",
        "Relay",
        annotation
            + """

            class Relay {
              Router router;
              void run() {
                new KafkaProducer<>(Map.of("bootstrap.servers", "kafka:9092"))
                    .send(new ProducerRecord<>(router.topic(), "value"));
              }
            }
            """);
    repo.type(
        "service",
        "Service",
        """
        import org.springframework.boot.SpringApplication;
        import org.springframework.boot.autoconfigure.SpringBootApplication;
        @SpringBootApplication
        class Service {
          public static void main(String[] args) {
            SpringApplication.run(new Class<?>[] {Service.class, Relay.class}, args);
          }
        }
        """);
    repo.module("app", "service");
    repo.type(
        "app", "Own", "class Own implements Router { public String topic() { return \"app\"; } }");
  }

  @Test
  void modulesInADependencyCycleAreAnalysed() {
    repo.module("a", "b");
    repo.module("b", "a");
    repo.type("a", "Publisher", PUBLISHER);
    writer("b", "\"orders\"");

    assertThat(topics(repo.read(""))).contains("orders");
  }

  @Test
  void callersAreFoundHoweverManyFilesMentionTheClass() {
    repo.type("a", "Publisher", PUBLISHER);
    writer("a", "\"orders\"");
    for (int index = 0; index < 40; index++) {
      repo.type("a", "Note" + index, "class Note" + index + " { Publisher publisher; }");
    }

    assertThat(topics(repo.read(""))).containsExactly("orders");
  }

  @Test
  void aResourceOfTheApplicationHidesThatOfItsLibrary() {
    repo.module("lib");
    repo.module("app", "lib");
    repo.type("app", "Main", "class Main {}");
    for (String name : List.of("app", "lib")) {
      repo.resource(
          name, "application.properties", "spring.kafka.producer.transaction-id-prefix=" + name);
    }

    assertThat(repo.read("").application().producers())
        .flatExtracting(Producer::identities)
        .extracting(identity -> identity.value().display())
        .containsExactly("app");
  }

  @Test
  void aSelectionCostsOnlyTheModulesThatShareATopicWithIt() {
    repo.type(
        "reader",
        "Main",
        """
        class Main {
          void run() { new KafkaConsumer<>(Map.of()).subscribe(List.of("orders-paid")); }
        }
        """);
    repo.type("near", "Publisher", PUBLISHER);
    writer("near", "\"orders\" + \"-paid\"");
    repo.type("far", "Publisher", PUBLISHER);
    writer("far", "\"parcels\"");

    assertThat(topics(repo.read("reader/"))).containsExactly("orders-paid");
  }

  @Test
  void anExhaustedBudgetIsAGapAndCostsOtherEntryPointsNothing() {
    repo.type(
        "a",
        "Ballast",
        "class Ballast { void run(KafkaProducer<?, ?> p) { %s } void spend(KafkaProducer<?, ?> p, int n) { %s } }"
            .formatted(
                IntStream.range(0, Budget.STEPS / 1_000)
                    .mapToObj("spend(p, %d);"::formatted)
                    .collect(Collectors.joining()),
                "{}".repeat(1_000)));
    repo.type("a", "Publisher", PUBLISHER);
    writer("a", "\"orders\"");

    ReadApplication read = repo.read("");

    assertThat(topics(read)).containsExactly("orders");
    assertThat(read.gaps())
        .singleElement()
        .satisfies(gap -> {
          assertThat(gap.kind()).isEqualTo(CoverageGap.Kind.BUDGET_EXHAUSTED);
          assertThat(gap.reason()).contains("'Ballast.run'");
        });
  }

  @Test
  void aDialectNeedsNothingButItsRegistration() {
    repo.type("a", "Publisher", PUBLISHER);
    repo.type(
        "a",
        "Main",
        """
        class Main {
          @Channel String orders;
          void run() { new Publisher().publish(orders); }
        }
        """);

    assertThat(topics(repo.read(""))).containsExactly("?");
    assertThat(topics(repo.read("", module -> new ChannelSession()))).containsExactly("orders");
  }

  @Test
  void aFailingDialectCostsOnlyItsModule() {
    for (String module : List.of("a", "b")) {
      repo.type(module, "Publisher", PUBLISHER);
      repo.type(
          module,
          "Main",
          "class Main { void run() { new Publisher().publish(\"" + module + "\"); } }");
    }

    ReadApplication read =
        repo.read(
            "",
            module ->
                new DialectSession() {
                  @Override
                  public void finish() {
                    if (module.unit().main().root().equals("a")) {
                      throw new IllegalStateException();
                    }
                  }
                });

    assertThat(topics(read)).containsExactly("b");
    assertThat(read.notices())
        .singleElement()
        .matches(notice -> notice.isFault() && notice.site().file().startsWith("a/"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "launches",
        "open",
        "semantics",
        "frameworks",
        "runEntryPoints",
        "finish",
        "conclude"
      })
  void aFailureInAnyHookIsAFaultOfItsModule(String hook) {
    repo.module("lib");
    repo.type("lib", "Publisher", PUBLISHER);
    repo.module("a", "lib");
    writer("a", "\"a\"");
    repo.module("b");
    repo.type("b", "Publisher", PUBLISHER);
    writer("b", "\"b\"");

    ReadApplication read = repo.read("", new FailingDialect(hook));

    assertThat(topics(read)).contains("b");
    assertThat(read.notices())
        .singleElement()
        .matches(notice -> notice.isFault() && !notice.site().file().startsWith("b/"));
  }

  /** Fails in one hook: for the application in "a", or for the library that might be a service. */
  private record FailingDialect(String hook) implements Dialect {
    @Override
    public boolean launches(SourceTree module) {
      failIf("launches", true);
      return false;
    }

    @Override
    public DialectSession open(ModuleContext module) {
      boolean fails = module.unit().main().root().equals("a");
      failIf("open", fails);
      return new DialectSession() {
        @Override
        public List<LibrarySemantics> semantics() {
          failIf("semantics", fails);
          return List.of();
        }

        @Override
        public List<FrameworkModel> frameworks() {
          failIf("frameworks", fails);
          return List.of();
        }

        @Override
        public void runEntryPoints(Interpreter interpreter) {
          failIf("runEntryPoints", fails);
        }

        @Override
        public void finish() {
          failIf("finish", fails);
        }

        @Override
        public void conclude() {
          failIf("conclude", fails);
        }
      };
    }

    private void failIf(String current, boolean fails) {
      if (fails && current.equals(hook)) {
        throw new NoSuchMethodError(hook);
      }
    }
  }

  /** A framework that injects the name of a field into it. */
  private static final class ChannelSession implements DialectSession, FrameworkModel {
    @Override
    public List<FrameworkModel> frameworks() {
      return List.of(this);
    }

    @Override
    public Optional<AbstractValue> inject(
        Variable variable, TypeSymbol owner, State state, Frame frame, Engine engine) {
      return variable.annotations().stream()
          .filter(each -> each.simpleName().equals("Channel"))
          .findFirst()
          .map(channel -> AbstractValue.known(variable.name(), channel.site()));
    }
  }
}
