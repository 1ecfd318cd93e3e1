package dev.eoslint.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.rule.Finding;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Following the advice of one build brings no finding that the build could have shown. */
final class FirstBuildTest {
  private static final String KAFKA_MANAGER =
      """
      @Configuration class Managers {
        @Bean org.springframework.kafka.transaction.KafkaTransactionManager<?, ?> kafkaTransactionManager(org.springframework.kafka.core.ProducerFactory<?, ?> producers) { return new org.springframework.kafka.transaction.KafkaTransactionManager<>(producers); }
        OTHER
      }
      @org.springframework.web.bind.annotation.RestController class Desk { FIELDS
        @Transactional @org.springframework.web.bind.annotation.PostMapping public void close(String id) {
          Account account = accounts.findById(id).orElseThrow(); if (account.credit == 0) { return; } account.credit = 0; accounts.save(account); kafka.send("closed", id); }
      }
      """;
  private static final String JPA_MANAGER =
      "@Bean @Primary org.springframework.orm.jpa.JpaTransactionManager transactionManager(EntityManagerFactory factory) { return new org.springframework.orm.jpa.JpaTransactionManager(factory); }";

  @TempDir private Path root;

  @Test
  void judgesAMethodWithTheManagerThatItWillGet() throws IOException {
    Billing service = new Billing(root, true);
    String listener = "void bill(Order order) { SEND }";
    List<String> first = rulesOf(service.listening(listener, KAFKA_MANAGER.replace("OTHER", "")));
    List<String> second =
        rulesOf(service.listening(listener, KAFKA_MANAGER.replace("OTHER", JPA_MANAGER)));

    assertThat(second).contains("database-commit-in-transaction");
    assertThat(first).contains("transaction-manager-mismatch").containsAll(second);
  }

  @Test
  void assumesNoAckModeWhileSettingsAreImported() throws IOException {
    String listener =
        "void bill(Order order, org.springframework.kafka.support.Acknowledgment ack) { SEND ack.acknowledge(); }";
    Billing service = new Billing(root, false).listening(listener, "");
    assertThat(service.failing()).anyMatch(finding -> finding.message().contains("ack mode"));

    service.with("3.5.6", "spring.config.import=configserver:");
    assertThat(service.failing()).noneMatch(finding -> finding.message().contains("ack mode"));
  }

  private static List<String> rulesOf(Billing service) {
    return service.failing().stream().map(Finding::rule).map(Object::toString).toList();
  }
}
