package dev.eoslint.analyzer.dialect.reactorkafka;

import dev.eoslint.analyzer.dialect.spi.Dialect;
import dev.eoslint.analyzer.dialect.spi.DialectSession;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spi.Triggers;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.facts.ReactiveChain;
import dev.eoslint.analyzer.kafka.KafkaVersion;
import dev.eoslint.analyzer.symbols.JavaProject;
import java.util.List;
import java.util.stream.Stream;

/** Reactor Kafka, also through {@code ReactiveKafkaConsumerTemplate} and its producer twin. */
public final class ReactorKafkaDialect implements Dialect {

  private static final String ARTIFACT = "io.projectreactor.kafka:reactor-kafka";
  private static final List<String> PACKAGES =
      List.of("reactor.kafka", "org.springframework.kafka.core.reactive");
  private static final List<String> CLIENTS =
      List.of(
          "KafkaReceiver",
          "KafkaSender",
          "DefaultKafkaReceiver",
          "DefaultKafkaSender",
          "ReactiveKafkaConsumerTemplate",
          "ReactiveKafkaProducerTemplate");

  private final ReactiveChain.Judge judge;

  public ReactorKafkaDialect(ReactiveChain.Judge judge) {
    this.judge = judge;
  }

  @Override
  public Triggers triggers() {
    return new Triggers(
        /* configuration= */ List.of(),
        PACKAGES,
        // A component that is given a Flux of records subscribes without naming a client.
        Stream.concat(CLIENTS.stream(), Stream.of("ReceiverRecord")).toList(),
        /* hints= */ List.of("SenderRecord"));
  }

  @Override
  public DialectSession open(ModuleContext module) {
    if (!isUsed(module.project())) {
      return DialectSession.of();
    }
    boolean mutableOptions =
        module
            .dependencies()
            .version(ARTIFACT)
            .filter(version -> !version.isMinorOrLater(KafkaVersion.of(1, 3)))
            .isPresent();
    Clients clients = new Clients(module);
    Receiving receiving = new Receiving(module, clients);
    SenderTransactions transactions = new SenderTransactions(module.facts(), clients);
    Sending sending = new Sending(module.facts(), clients, transactions);
    return new DialectSession() {
      @Override
      public List<LibrarySemantics> semantics() {
        return List.of(
            new ReactorKafkaSemantics(new Options(mutableOptions, module.facts()), clients),
            receiving,
            sending,
            transactions);
      }

      @Override
      public void finish() {
        receiving.finish(judge, transactions::mayCommitOutOfView);
      }
    };
  }

  private static boolean isUsed(JavaProject project) {
    return project.matteringContaining(CLIENTS).stream()
        .map(file -> project.contentOf(file))
        .anyMatch(text -> PACKAGES.stream().anyMatch(text::contains));
  }
}
