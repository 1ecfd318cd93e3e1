package dev.eoslint.cli;

import static dev.eoslint.cli.SharedLibraryProject.CHARGE;
import static dev.eoslint.cli.SharedLibraryProject.RENTALS;
import static dev.eoslint.cli.SharedLibraryProject.SOURCES;
import static dev.eoslint.cli.SharedLibraryProject.addListener;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.Progress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The gate analyzes only the modules that it needs, and each of them once. */
final class RepeatedAnalysisTest {

  private static final String PLAIN_FACTORY =
      """
      package bikes;
      import java.util.Map;
      import org.springframework.context.annotation.*;
      import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
      import org.springframework.kafka.core.*;
      @Configuration
      class Factories {
        @Bean
        ConcurrentKafkaListenerContainerFactory<String, String> plain(ConsumerFactory<String, String> consumers) {
          var factory = new ConcurrentKafkaListenerContainerFactory<String, String>();
          factory.setConsumerFactory(consumers);
          return factory;
        }
        @Bean
        ConsumerFactory<String, String> consumers() {
          return new DefaultKafkaConsumerFactory<>(Map.of("bootstrap.servers", "kafka:9092"));
        }
        @Bean
        ConcurrentKafkaListenerContainerFactory<String, String> kafkaListenerContainerFactory(
            ConsumerFactory<String, String> consumers,
            org.springframework.kafka.transaction.KafkaTransactionManager<String, String> manager) {
          var factory = new ConcurrentKafkaListenerContainerFactory<String, String>();
          factory.setConsumerFactory(consumers);
          factory.getContainerProperties().setKafkaAwareTransactionManager(manager);
          return factory;
        }
      }
      """;

  private final AtomicInteger analyses = new AtomicInteger();
  private ScratchProject project;

  @BeforeEach
  void create(@TempDir Path folder) throws Exception {
    project = SharedLibraryProject.create(folder);
  }

  private List<String> rulesOfTheGate() {
    Progress counting =
        new Progress() {
          @Override
          public void moduleAnalyzed() {
            analyses.incrementAndGet();
          }
        };
    LintRequest request =
        new LintRequest(
            project.root(),
            List.of(project.root().resolve(RENTALS)),
            LintSettings.defaults().withMinimumSeverity(Severity.WARNING));
    return ScratchProject.linter().forRevisions().apply(request, counting).findings().stream()
        .map(Finding::rule)
        .toList();
  }

  private void addPlainListener(String work) throws IOException {
    project.write(RENTALS + SOURCES + "Factories.java", PLAIN_FACTORY);
    addListener(project, RENTALS, "Views", work);
    project.replace(
        RENTALS + SOURCES + "Views.java", "groupId", "containerFactory = \"plain\", groupId");
    project.replace(RENTALS + SOURCES + "Views.java", "kafka.send", "String.join");
  }

  @Test
  void dataFilesOfAServiceDoNotConcernTheOthers() throws IOException {
    project.write(RENTALS + "/src/main/resources/prices.json", "{}");
    project.write(RENTALS + "/src/main/resources/schema.sql", "CREATE TABLE bikes (id INT);");

    rulesOfTheGate();
    assertThat(analyses).hasValue(1);
  }

  @Test
  void sharedListenerThatTheServiceRunsNeedsNoOtherService() throws IOException {
    addListener(project, SharedLibraryProject.LIBRARY, "Fines", CHARGE);
    project.replace(
        SharedLibraryProject.LIBRARY + SOURCES + "Fines.java",
        "topics = \"Fines\"",
        "topics = \"${FINES}\"");
    SharedLibraryProject.removeKey(project);

    assertThat(rulesOfTheGate()).contains("external-effect-in-transaction");
    assertThat(analyses).hasValue(1);
  }

  @Test
  void findingOnSharedSettingsNeedsNoSecondAnalysis() throws IOException {
    addPlainListener("");

    assertThat(rulesOfTheGate()).contains("pipeline-reads-uncommitted");
    assertThat(analyses).hasValue(1);
  }

  @Test
  void findingOnASharedUnknownCallNeedsNoSecondAnalysis() throws IOException {
    addPlainListener(CHARGE);
    project.write(
        SharedLibraryProject.CLIENT,
        """
        package bikes;
        @org.springframework.stereotype.Component
        public class Deposits {
          public record Ride(String eventId) {}
          @org.springframework.beans.factory.annotation.Autowired com.bank.PaymentGateway gateway;
          public void charge(Ride ride) { gateway.charge(ride); }
        }
        """);

    assertThat(rulesOfTheGate()).contains("external-effect-in-transaction");
    assertThat(analyses).hasValue(1);
  }
}
