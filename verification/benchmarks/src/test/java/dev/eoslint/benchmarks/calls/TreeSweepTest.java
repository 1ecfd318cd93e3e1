package dev.eoslint.benchmarks.calls;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.eoslint.benchmarks.calls.TreeSweep.Account;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TreeSweepTest {
  private static final String FILE = "shop/src/main/java/Shop.java";
  private static final String CALL = "first.handle(order);";

  private static final String CODE =
      """
      class Shop {
      @KafkaListener void on(Order order) {
      %s
      }
      Handler first; Map<String, Handler> byName; Ledger ledger;
      }
      class Refunds implements Handler { public void handle(Order order) {
      rest.postForObject("/refunds", order, String.class);
      } RestTemplate rest; }
      interface Handler { void handle(Order order); }
      interface Ledger extends JpaRepository<Order, Long> {}
      class Order {}
      """;

  private static final String MAP =
      """
      {"pipelines": [{"kind": "listener", "evidence": [{"text": "%s"}], "location": %s}]}
      """;

  @TempDir private Path tree;

  @ParameterizedTest
  @ValueSource(
      strings = {
        CALL,
        "((Handler) context.getBean(name)).handle(order);",
        "context.getBean(name, Handler.class).handle(order);",
        "byName.values().forEach(each -> each.handle(order));",
        "for (var each : byName.values()) each.handle(order);",
        "orders.forEach(first::handle);",
        "new Refunds().handle(order);",
        "ledger.save(order);"
      })
  void effectWithoutARowIsUnexplained(String work) throws IOException {
    assertThat(accounts(work, "", "")).containsExactly(Account.UNEXPLAINED);
  }

  @Test
  void queryIsNoEffect() throws IOException {
    assertThat(accounts("ledger.findAll();", "", "")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "8, not-applicable, '', ROW",
    "3, not-checked, '', COVERED",
    "2, not-checked, '', COVERED",
    "3, not-applicable, '', UNEXPLAINED",
    "2, passed, no-effect, UNEXPLAINED"
  })
  void rowOnThePathCoversUnlessItDeniesAnEffect(
      int line, String outcome, String grounds, Account expected) throws IOException {
    String row =
        "{\"check\": \"effects\", \"outcome\": \"%s\", \"grounds\": \"%s\", \"location\": %s}";

    assertThat(accounts(CALL, row.formatted(outcome, grounds, location(line)), ""))
        .containsExactly(expected);
  }

  @Test
  void listedMethodExplainsOnlyWhatItLeadsTo() throws IOException {
    assertThat(accounts(CALL + " ledger.save(order);", "", "Refunds.handle"))
        .containsExactly(Account.UNEXPLAINED, Account.LISTED);
  }

  @ParameterizedTest
  @CsvSource({"'', 1", "<artifactId>fees</artifactId>, 2"})
  void overrideCountsOnlyOnTheClassPath(String dependency, int effects) throws IOException {
    write("shop/pom.xml", "<artifactId>shop</artifactId>" + dependency);
    write(
        "fees/src/main/java/Fees.java",
        "class Fees implements Handler { Ledger l; public void handle(Order o) { l.save(o); } }");

    assertThat(accounts(CALL, "", "")).hasSize(effects);
  }

  private List<Account> accounts(String work, String row, String listed) throws IOException {
    write(FILE, CODE.formatted(work));
    ObjectMapper json = new ObjectMapper();
    String map =
        MAP.formatted("The container commits the offsets in its Kafka transaction.", location(2));
    return new TreeSweep(tree, new Sources(tree), json.readTree(map))
            .effects(json.readTree("{\"mainChecks\": [%s]}".formatted(row)), listed::equals)
            .values()
            .stream()
            .map(TreeSweep.Effect::account)
            .toList();
  }

  private static String location(int line) {
    return "{\"path\": \"%s\", \"startLine\": %d, \"startColumn\": 1}".formatted(FILE, line);
  }

  private void write(String file, String text) throws IOException {
    Files.createDirectories(tree.resolve(file).getParent());
    Files.writeString(tree.resolve(file), text);
  }
}
