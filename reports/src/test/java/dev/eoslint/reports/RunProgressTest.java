package dev.eoslint.reports;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.Progress;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class RunProgressTest {

  private final AtomicLong clock = new AtomicLong();
  private final RunProgress progress = new RunProgress(clock::get);

  private void work(Progress module, String entryPoint, int seconds) {
    Progress.Activity activity =
        module.begin(entryPoint, new Site("A.java", seconds, 1, seconds, 2));
    clock.addAndGet(Duration.ofSeconds(seconds).toNanos());
    activity.end();
  }

  @Test
  void statusNamesTheOldestModuleAndItsEntryPoint() {
    assertThat(progress.status()).isEqualTo("reading files");
    progress.modulesScheduled(2);
    Progress orders = progress.inModule("services/orders");
    Progress root = progress.inModule("");
    assertThat(progress.status()).isEqualTo("0/2 modules done, now in 'orders'");

    Progress.Activity first = orders.begin("Orders.on", Site.startOf("Orders.java"));
    Progress.Activity second = root.begin("Main.main", Site.startOf("Main.java"));
    assertThat(progress.status()).isEqualTo("0/2 modules done, now at Orders.on in 'orders'");

    first.end();
    orders.moduleAnalyzed();
    assertThat(progress.status()).isEqualTo("1/2 modules done, now at Main.main");

    second.end();
    root.moduleAnalyzed();
    assertThat(progress.status()).isEqualTo("2/2 modules done");
  }

  @Test
  void longRunNamesItsThreeMostExpensiveEntryPoints() {
    Progress orders = progress.inModule("services/orders");
    work(orders, "Orders.on", 9);
    work(orders, "Orders.cheap", 1);
    work(progress.inModule(""), "Main.main", 12);
    work(orders, "Orders.on", 8);
    assertThat(progress.afterword(Severity.WARNING)).isEmpty();

    work(orders, "Refunds.on", 2);

    assertThat(progress.afterword(Severity.WARNING))
        .containsExactly(
            "The analysis took 32 s. These entry points took longest:",
            "  17 s  Orders.on in 'services/orders' (A.java:9)",
            "  12 s  Main.main (A.java:12)",
            "  2 s  Refunds.on in 'services/orders' (A.java:2)",
            "If one belongs to a tool, example or framework that needs no check, list its folder under 'exclude' in .eoslint.yml.");
    assertThat(progress.afterword(Severity.INFO))
        .last()
        .asString()
        .contains("minimumSeverity: warning");
  }

  @Test
  void namesFromTheSourcesStayText() {
    progress.modulesScheduled(1);
    Progress module = progress.inModule("a\u001b[2J\n::error::b");
    work(module, "A.on", 31);

    assertThat(progress.status() + progress.afterword(Severity.WARNING))
        .doesNotContain("\u001b", "\n");
  }
}
