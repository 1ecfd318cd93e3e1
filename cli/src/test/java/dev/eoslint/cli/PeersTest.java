package dev.eoslint.cli;

import static dev.eoslint.cli.Repositories.COMMITTED;
import static dev.eoslint.cli.Repositories.PREFIX;
import static dev.eoslint.cli.Repositories.PROPERTIES;
import static dev.eoslint.cli.Repositories.SERVERS;
import static dev.eoslint.cli.Repositories.SETTINGS;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class PeersTest {

  private static final String UNCOMMITTED = "--select=transactional-topic-read-uncommitted";
  private static final String REUSED = "--select=transactional-id-reused-across-files";

  private Repositories company;

  @BeforeEach
  void createCompany(@TempDir Path folder) {
    company = new Repositories(folder);
  }

  @Test
  void readerLearnsWhoWritesInTransactions() throws IOException {
    company.orders("");
    ScratchProject ledger = company.service("ledger", "payments", "", "");

    assertThat(ledger.run(UNCOMMITTED, "--format=json").out())
        .contains(
            "The service 'orders' writes",
            "../maps/orders.json",
            "in a transaction, at src/main/java/com/acme/Relay.java:17");
    String map = Files.readString(company.map("orders"));
    ledger.run("fix", UNCOMMITTED);
    assertThat(ledger.findings(UNCOMMITTED)).isEmpty();
    assertThat(company.map("orders")).hasContent(map);
  }

  @Test
  void writerIsToldButDoesNotFail() throws IOException {
    ScratchProject orders = company.orders("");
    company.publish(company.service("ledger", "payments", "", ""));

    Call.Outcome outcome = orders.run(UNCOMMITTED);
    assertThat(outcome.exitCode()).isZero();
    assertThat(outcome.out()).contains("info", "'ledger' reads aborted records of 'payments'");
    assertThat(orders.run("map", "--format=markdown").out())
        .contains("1 pipeline: 1 exactly-once (unless a record is dropped).", "does not, on");
  }

  @ParameterizedTest
  @CsvSource({
    "kafka-1.shop:9092, kafka-2.shop:9092, 1",
    "kafka.shop:9092, ${KAFKA}, 1",
    "kafka.shop:9092, events.bank:9092, 0"
  })
  void topicOnAnotherClusterIsAnotherTopic(String theirs, String ours, int findings)
      throws IOException {
    company.orders(SERVERS + theirs);
    ScratchProject ledger = company.service("ledger", "payments", "", SERVERS + ours);

    assertThat(ledger.findings(UNCOMMITTED)).hasSize(findings);
    assertThat(ledger.run("map").out().contains("END TO END")).isEqualTo(findings > 0);
  }

  @ParameterizedTest
  @CsvSource({
    "shop-, '', 1",
    "shop-${HOSTNAME}-, '', 0",
    "${ID:shop-}, '', 0",
    "shop, '', 0",
    "shop-, events.bank:9092, 0"
  })
  void onlyTheSameConstantIdOnOneClusterIsShared(String id, String servers, int findings)
      throws IOException {
    company.orders(SERVERS + "kafka.shop:9092");
    ScratchProject stock =
        company.service(
            "stock",
            "deliveries",
            "levels",
            COMMITTED + PREFIX + id + "\n" + (servers.isEmpty() ? "" : SERVERS + servers));

    assertThat(stock.findings(REUSED)).hasSize(findings);
    assertThat(stock.run("map").out().contains("'orders' also has")).isEqualTo(findings > 0);
  }

  @ParameterizedTest
  @CsvSource({"kafka.shop:9092, error", "localhost:9092, warning", "${KAFKA}, warning"})
  void sharedIdIsAnErrorOnlyOnAKnownBroker(String servers, String severity) throws IOException {
    ScratchProject orders = company.orders(SERVERS + servers);
    ScratchProject stock =
        company.service("stock", "deliveries", "levels", PREFIX + "shop-\n" + SERVERS + servers);
    for (ScratchProject project : List.of(orders, stock)) {
      project.write(SETTINGS, "peers: [../maps]\ninstances: 1");
      company.publish(project);
    }

    assertThat(stock.run(REUSED).out()).contains(severity, "also used by the service 'orders'");
    assertThat(stock.findings("--select=hardcoded-transactional-id", "--no-fail-on-unchecked"))
        .isEmpty();
  }

  @Test
  void idIsNoPrefixAndCountsOutsidePipelines() throws IOException {
    company.orders("");
    ScratchProject tool = company.service("tool", "jobs", "", "");
    tool.write("src/main/java/Main.java", ScratchProject.relay("shop-"));
    assertThat(tool.findings(REUSED)).isEmpty();

    company.publish(tool);
    ScratchProject other = company.service("other", "tasks", "", "");
    other.write("src/main/java/Main.java", ScratchProject.relay("shop-"));
    assertThat(other.findings(REUSED)).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"local, 0", "prod, 1"})
  void developmentProfileOfAPeerDoesNotCount(String profile, int findings) throws IOException {
    ScratchProject orders = company.service("orders", "carts", "payments", COMMITTED);
    orders.write(PROPERTIES.replace(".", "-" + profile + "."), PREFIX + "shop-");
    company.publish(orders);

    assertThat(company.service("stock", "deliveries", "levels", PREFIX + "shop-").findings(REUSED))
        .hasSize(findings);
    assertThat(company.service("ledger", "payments", "", "").findings(UNCOMMITTED))
        .hasSize(findings);
  }

  @Test
  void nothingOfAPeerIsPassedOn() throws IOException {
    company.orders("");
    ScratchProject ledger = company.service("ledger", "payments", "", "");
    ledger.write(SETTINGS, "peers: [../maps]\ntransactionalTopics: [payments]");
    company.publish(ledger);
    ScratchProject audit = company.service("audit", "payments", "trail", PREFIX + "shop-");
    audit.write(SETTINGS, "peers: [../maps/ledger.json]");

    assertThat(audit.run("map", "--format=json").out())
        .contains("@ledger/")
        .doesNotContain("orders", "carts");
    assertThat(audit.findings(REUSED)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"text", "json", "markdown", "html"})
  void everyFormatMarksThePeersOfARoute(String format) throws IOException {
    ScratchProject orders = company.orders("");
    company.publish(
        company.service("billing", "payments", "invoices", COMMITTED + PREFIX + "billing-"));
    company.publish(company.service("mail", "invoices", "letters", ""));

    assertThat(orders.run("map", "--format=" + format).out())
        .containsAnyOf(
            "Relay.on [peer mail] -> letters",
            "`Relay.on [peer mail]` → `letters`",
            "@mail/com.acme.Relay.on")
        .doesNotContain(company.folder().toString());
  }

  @Test
  void mapHoldsNoSecret() throws IOException {
    company.orders(
        "db.password=hunter2hunter2\n"
            + PREFIX
            + "tx-${db.password}\n"
            + SERVERS
            + "admin:opensesame1@kafka:9092");

    assertThat(company.map("orders"))
        .content()
        .contains("transactionalIds")
        .doesNotContain("hunter2", "opensesame");
  }

  @ParameterizedTest
  @CsvSource({
    "orders.*, orders.paid, 1",
    "orders.*, ordersXpaid, 0",
    "orders.*, orders, 0",
    "orders, orders.paid, 0",
    "*.v*, pay.v2, 1",
    "a*a, a, 0",
    "orders.*, orders.${REGION}, 1",
    "orders.*, ${TOPIC}, 0",
    "*, ${TOPIC}, 1",
    "*, #{names.all()}, 1"
  })
  void patternMustMatchWhateverIsNotKnown(String pattern, String topic, int findings)
      throws IOException {
    ScratchProject ledger = company.service("ledger", topic, "", "");
    ledger.write(SETTINGS, "transactionalTopics: ['" + pattern + "']");

    assertThat(ledger.findings(UNCOMMITTED)).hasSize(findings);
    assertThat(ledger.run("map", "--format=json").out().contains("aborted attempts"))
        .isEqualTo(findings > 0);
  }

  @ParameterizedTest
  @CsvSource({"../maps, 0", "vendor, 1"})
  void onlyACommittedMapChangesWithTheRevision(String folder, int findings)
      throws IOException, InterruptedException {
    company.publish(company.service("orders", "carts", "payments", ""));
    ScratchProject ledger = company.service("ledger", "payments", "", "");
    ledger.write(SETTINGS, "peers: [" + folder + "]");
    ledger.write("vendor/orders.json", Files.readString(company.map("orders")));
    ledger.git("init", "-q");
    ledger.commit();
    company.orders("");
    ledger.write("vendor/orders.json", Files.readString(company.map("orders")));

    assertThat(ledger.findings(UNCOMMITTED)).hasSize(1);
    assertThat(ledger.findings(UNCOMMITTED, "--changed-since=HEAD")).hasSize(findings);
    ledger.commit();
    assertThat(ledger.findings(UNCOMMITTED, "--changed-since=HEAD")).isEmpty();
  }
}
