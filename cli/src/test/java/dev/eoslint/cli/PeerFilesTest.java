package dev.eoslint.cli;

import static dev.eoslint.cli.Repositories.PREFIX;
import static dev.eoslint.cli.Repositories.SETTINGS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.model.RuntimeFacts;
import dev.eoslint.analyzer.model.Site;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class PeerFilesTest {

  private static final String UNCOMMITTED = "--select=transactional-topic-read-uncommitted";
  private static final String REUSED = "--select=transactional-id-reused-across-files";

  private Repositories company;

  @BeforeEach
  void createCompany(@TempDir Path folder) {
    company = new Repositories(folder);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "../maps",
        "../maps/",
        "../maps/orders.json",
        "../maps/*.json",
        "../m*/ord?rs.json",
        "../**/orders.json"
      })
  void entryIsAFileAFolderOrAPattern(String entry) throws IOException {
    company.orders("");
    ScratchProject ledger = company.service("ledger", "payments", "", "");
    ledger.write(SETTINGS, "peers: ['" + entry + "']");

    assertThat(ledger.findings(UNCOMMITTED)).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"192bd71c", "bc6e4386"})
  void mapOfAnEarlierReleaseGivesItsTransactionsAndIds(String release) throws IOException {
    ScratchProject ledger = company.service("ledger", "payments", "", "");
    try (InputStream sample = getClass().getResourceAsStream("peers/map-" + release + ".json")) {
      Files.copy(sample, company.map("orders"));
    }
    ScratchProject offers = company.service("offers", "prices", "offers", PREFIX + "pricing-");

    assertThat(ledger.run(UNCOMMITTED).out()).contains("'payments'");
    assertThat(offers.run(REUSED).out()).contains("also used by the service 'orders'");
    assertThat(offers.run("map").out()).contains("Pricing.on [peer orders] -> Relay.on -> offers");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "\"schemaVersion\": 1 | \"schemaVersion\": 2 | bad.json:2:1 | Upgrade eoslint",
        "\"tool\" | <<<<<<< | bad.json:3:1 | not valid JSON",
        "\"complete\": true | \"complete\": 7 | bad.json:9:1 | needs true or false",
        "\"summary\" | \"other\" | bad.json:1:1 | is missing"
      })
  void unusableMapIsAnErrorAtItsLineAndTheOthersCount(
      String old, String replacement, String place, String message) throws IOException {
    company.orders("");
    Files.writeString(
        company.map("bad"), Files.readString(company.map("orders")).replace(old, replacement));

    Call.Outcome outcome = company.service("ledger", "payments", "", "").run(UNCOMMITTED);
    assertThat(outcome.exitCode()).isEqualTo(3);
    assertThat(outcome.out() + outcome.err()).contains(place, message, "reads aborted records");
  }

  @Test
  void missingOrOversizedMapIsAnErrorButNoGap() throws IOException {
    ScratchProject ledger = company.service("ledger", "payments", "", "");
    ledger.write(SETTINGS, "peers:\n  - gone.json\n  - ../maps");
    Files.write(company.map("huge"), new byte[(32 << 20) + 1]);

    Call.Outcome outcome = ledger.run("map", "--format=json");
    assertThat(outcome.exitCode()).isEqualTo(3);
    assertThat(outcome.err())
        .contains(".eoslint.yml:2:5", "does not exist", "huge.json:1:1", "32 MiB");
    assertThat(outcome.out()).doesNotContain("gone.json", "huge.json");
  }

  @Test
  void otherJsonInAFolderIsNoPeer() throws IOException {
    ScratchProject ledger = company.service("ledger", "payments", "", "");
    Files.writeString(company.map("package"), "{\"name\": \"maps\"}");
    Files.writeString(company.map("ledger"), "");
    assertThat(ledger.findings(UNCOMMITTED)).isEmpty();

    ledger.write(SETTINGS, "peers: [../maps/package.json]");
    assertThat(ledger.run().exitCode()).isEqualTo(3);
  }

  @Test
  void mapInTheRootIsNotConfiguration() throws IOException {
    company.orders("");
    ScratchProject ledger = company.service("ledger", "payments", "", "");
    ledger.write(
        "vendor/orders.json",
        Files.readString(company.map("orders"))
            .replaceFirst("\\{", "{\"transactional.id\": \"\","));
    ledger.write(SETTINGS, "peers: [vendor]");

    LintRequest request = requestFor(ledger);
    assertThat(ScratchProject.linter().lint(request).sources().file("vendor/orders.json"))
        .isEmpty();
  }

  private static LintRequest requestFor(ScratchProject project) {
    RuntimeFacts.PeerEntry entry = new RuntimeFacts.PeerEntry("", "vendor", Site.startOf(SETTINGS));
    return new LintRequest(
        project.root(),
        List.of(project.root()),
        LintSettings.defaults().withRuntime(RuntimeFacts.NONE.withPeers(List.of(entry))));
  }

  @Test
  void ownMapIsNoPeerEvenWhenStale() throws IOException {
    ScratchProject orders = company.orders("");
    Files.move(company.map("orders"), company.map("4711"));
    company.service("orders", "baskets", "charges", PREFIX + "shop-");
    orders.move("src/main/java/com/acme/Relay.java", "src/main/java/com/acme/Checkout.java");

    assertThat(orders.findings(REUSED)).isEmpty();
    assertThat(orders.run("map").out()).doesNotContain("peer");
  }

  @ParameterizedTest
  @CsvSource({
    "com.acme, app, com.acme, app",
    "com.acme, billing, org.bank, billing",
    "'', '', '', ''"
  })
  void copyOfOneTemplateIsAPeerButOfItselfNot(
      String group, String name, String otherGroup, String otherName) throws IOException {
    ScratchProject orders = company.orders("");
    ScratchProject stock = company.service("stock", "deliveries", "levels", PREFIX + "shop-");
    orders.write("pom.xml", Repositories.pom(group, name));
    stock.write("pom.xml", Repositories.pom(otherGroup, otherName));
    if (name.isEmpty()) {
      Files.delete(orders.root().resolve("pom.xml"));
      Files.delete(stock.root().resolve("pom.xml"));
    }
    Files.delete(company.map("orders"));
    company.publish(orders);
    company.publish(stock);
    Files.move(company.map("stock"), company.map("4711"));

    assertThat(stock.findings(REUSED)).hasSize(1);
    assertThat(stock.run("map").out()).contains("From 1 peer: 1 pipeline.", "payments");
  }

  @ParameterizedTest
  @ValueSource(strings = {"text", "markdown", "html"})
  void textOfAPeerStaysText(String format) throws IOException {
    company.orders("");
    Files.writeString(
        company.map("orders"),
        Files.readString(company.map("orders"))
            .replace("com.acme:orders", "</script><b>\\n;;error;;\\u001b[2J")
            .replace("\"transaction\"", "\"<img src=x>\""));

    String map =
        company.service("ledger", "payments", "", "").run("map", "--format=" + format).out();
    assertThat(map).contains(";;error;;").doesNotContain("\u001b", "\n;;error");
    if (format.equals("html")) {
      assertThat(map).doesNotContain("</script><b>", "<img");
    } else if (format.equals("markdown")) {
      assertThat(map.replaceAll("`[^`\n]*`", "")).doesNotContainPattern("(?<!\\\\)<(?:img|b>)");
    }
  }
}
