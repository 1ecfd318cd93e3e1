package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.eoslint.proofs.micronaut.Faults;
import dev.eoslint.proofs.micronaut.Settings;
import io.micronaut.context.ApplicationContext;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** What eoslint says of two Micronaut applications, and what they do on a broker. */
class MicronautProofTest {

  @RegisterExtension
  static final AroundSlowTests SETUP =
      new AroundSlowTests(MicronautProofTest::startBroker, MicronautProofTest::stopBroker);

  private static ChildBroker broker;

  private static void startBroker() {
    broker = ChildBroker.start();
  }

  private static void stopBroker() {
    broker.close();
  }

  @Test
  void reportsTheWrongApplication(@TempDir Path folder) {
    assertThat(sample(folder, dev.eoslint.proofs.micronaut.wrong.Pricing.class).brokenRules())
        .containsExactlyInAnyOrder(
            "failure-skipped-then-committed",
            "hardcoded-transactional-id",
            "offsets-ahead-of-processing",
            "pipeline-reads-uncommitted",
            "transactional-id-shared-in-process");
  }

  @Test
  void acceptsTheFixedApplication(@TempDir Path folder) {
    assertThat(sample(folder, dev.eoslint.proofs.micronaut.fixed.Pricing.class).brokenRules())
        .isEmpty();
  }

  /**
   * {@link Faults} stands for a service without source, which is declared as safe to call again.
   */
  private static Sample sample(Path folder, Class<?> listener) {
    return new Sample(folder)
        .withPackageOf(listener)
        .withFile(
            ".eoslint.yml",
            "effects: [{type: %s, kind: remote-service, repeats: [pass]}]"
                .formatted(Faults.class.getName()));
  }

  @Test
  @Tag("slow")
  void theWrongApplicationLosesRecords() {
    Topics topics = Topics.create("wrong");
    try (ApplicationContext application = start("wrong", Map.of())) {
      Outcome outcome = run("wrong", topics, application);

      assertThat(outcome.archived())
          .as("the failed record and the rest of its poll")
          .containsExactly("first", "later");
      assertThat(outcome.priced()).containsExactly("aborted", "first");
      assertThat(outcome.pricingOffset())
          .as("past two records that are not priced")
          .isEqualTo(topics.quotes().end());
      var transfers = application.getBean(dev.eoslint.proofs.micronaut.wrong.Transfers.class);
      transfers.transfer("a", "b");
      assertThatThrownBy(() -> transfers.transfer("c", "d")).hasStackTraceContaining("Fenced");
    }
  }

  @Test
  @Tag("slow")
  void theFixedApplicationLosesNothing() {
    Topics topics = Topics.create("fixed");
    try (ApplicationContext application = start("fixed", Map.of())) {
      Outcome outcome = run("fixed", topics, application);

      assertThat(outcome.archived()).containsExactly("first", "fails", "last", "later");
      assertThat(outcome.priced()).containsExactly("first");
      assertThat(outcome.pricingOffset()).isEqualTo(topics.quotes().end() - 2);
      var transfers = application.getBean(dev.eoslint.proofs.micronaut.fixed.Transfers.class);
      transfers.transfer("a", "b");
      transfers.transfer("c", "d");
      assertThat(topics.ledger().committed()).containsExactly("a", "b", "c", "d");
      assertThat(Results.of(broker.admin().listTransactions().all()))
          .extracting(listing -> listing.transactionalId())
          .contains("pricing-pod-0", "ledger-pod-0");
    }
  }

  @Test
  @Tag("slow")
  void aBlockOverridesTheAnnotationAndInheritsOnlyCommonKeys() {
    broker.createTopic("settings");
    Map<String, Object> properties =
        Map.of(
            "kafka.interceptor.classes", Settings.Probe.class.getName(),
            "kafka.consumers.default.fetch.min.bytes", "2",
            "kafka.consumers.own-block.isolation.level", "read_uncommitted",
            "kafka.consumers.own-block.max.poll.records", "3");
    start("settings", properties).close();

    assertThat(Settings.Probe.BY_GROUP.get("plain"))
        .containsEntry("enable.auto.commit", "true")
        .containsEntry("fetch.min.bytes", "2")
        .doesNotContainKey("isolation.level");
    assertThat(Settings.Probe.BY_GROUP.get("ownBlock"))
        .containsEntry("enable.auto.commit", "false")
        .containsEntry("isolation.level", "read_uncommitted")
        .containsEntry("max.poll.records", "7")
        .doesNotContainKey("fetch.min.bytes");
  }

  /** The topics of one application, with the records that its first polls return. */
  private record Topics(Topic orders, Topic archive, Topic quotes, Topic prices, Topic ledger) {

    static Topics create(String prefix) {
      Topics topics =
          new Topics(
              broker.createTopic(prefix + "-orders"),
              broker.createTopic(prefix + "-archive"),
              broker.createTopic(prefix + "-quotes"),
              broker.createTopic(prefix + "-prices"),
              broker.createTopic(prefix + "-ledger"));
      topics.orders().write("first", "fails", "last");
      topics.quotes().writeAndAbort("aborted");
      // The abort marker is written asynchronously, and has to precede the other records.
      assertThat(topics.quotes().committed()).isEmpty();
      topics.quotes().write("first", "holds", "last");
      return topics;
    }
  }

  /**
   * What an application has done.
   *
   * @param priced the output while the listener holds a record
   * @param pricingOffset the committed offset at that time
   */
  private record Outcome(List<String> archived, List<String> priced, long pricingOffset) {}

  private static Outcome run(String name, Topics topics, ApplicationContext application) {
    Faults faults = application.getBean(Faults.class);
    try {
      Group archiving = broker.group(name + "-archiving");
      Until.holds("the first order is committed", () -> archiving.offset(topics.orders()) >= 1);
      topics.orders().write("later");
      Until.holds("the last order is committed", () -> archiving.offset(topics.orders()) == 4);
      Until.holds("a quote is held", faults::isHolding);
      // The producer of a transactional listener writes JSON.
      List<String> priced =
          topics.prices().committed().stream().map(json -> json.replace("\"", "")).toList();
      Group pricing = broker.group(name + "-pricing");
      Until.holds(
          "the first quote is committed",
          () -> pricing.offset(topics.quotes()) >= topics.quotes().end() - 2);
      return new Outcome(topics.archive().committed(), priced, pricing.offset(topics.quotes()));
    } finally {
      faults.release();
    }
  }

  private static ApplicationContext start(String environment, Map<String, Object> properties) {
    return ApplicationContext.builder(environment)
        .deduceEnvironment(false)
        .environmentPropertySource(false)
        .banner(false)
        .properties(
            Map.of("kafka.bootstrap.servers", broker.bootstrapServers(), "POD_NAME", "pod-0"))
        .properties(properties)
        .start();
  }
}
