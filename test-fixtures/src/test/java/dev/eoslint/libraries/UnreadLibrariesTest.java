package dev.eoslint.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.lint.LibrarySettings;
import dev.eoslint.analyzer.rule.Finding;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An editor reads no jars, while suppressions and promises are written for the build that does. */
final class UnreadLibrariesTest {
  private static final String UNUSED = "unused-suppression";

  @TempDir private Path folder;

  private List<String> rules(String group, String artifact, LibrarySettings libraries)
      throws IOException {
    Service service = new Service();
    service.listening(
        "\n// eoslint:ignore[failure-skipped-then-committed] a lost order is sent again",
        "kafka.send(\"invoices\", order).join();");
    service.dependingOn(group, artifact);
    return Outcome.lint(service.writeTo(folder.resolve("orders")), libraries).findings().stream()
        .map(Finding::rule)
        .toList();
  }

  private LibrarySettings starterWith(String handler) throws IOException {
    String setup =
        "package shop.events;\n%s@AutoConfiguration public class Setup { @Bean CommonErrorHandler failures() { return new %s(); } }"
            .formatted(Service.IMPORTS, handler);
    return Outcome.with(
        Packaging.jar(
            folder.resolve("repository/events-1.0.jar"),
            Map.of(
                "META-INF/spring/org.springframework.boot.autoconfigure.AutoConfiguration.imports",
                "shop.events.Setup\n",
                "shop/events/Setup.java",
                setup),
            false));
  }

  @Test
  void aFindingOfTheStarterIsSuppressedInTheService() throws IOException {
    assertThat(rules("shop.orders", "events", starterWith("CommonLoggingErrorHandler"))).isEmpty();
  }

  @Test
  void theSuppressionIsUnusedOnceTheStarterIsFixed() throws IOException {
    assertThat(rules("shop.orders", "events", starterWith("CommonContainerStoppingErrorHandler")))
        .containsExactly(UNUSED);
  }

  @ParameterizedTest
  @CsvSource({"shop.orders.platform, true", "org.mapstruct, false"})
  void aBrokenPromiseSaysThatAStarterWasNotRead(String group, boolean said) throws IOException {
    Service service = new Service();
    service.listening("\n// eoslint:guarantee[exactly-once]", "kafka.send(\"invoices\", order);");
    service.dependingOn(group, "events");

    assertThat(Outcome.lint(service.writeTo(folder), LibrarySettings.DEFAULT).findings())
        .filteredOn(finding -> finding.rule().equals("unmet-guarantee"))
        .map(finding -> finding.why().contains("--classpath"))
        .containsExactly(said);
  }

  @ParameterizedTest
  @CsvSource({
    "shop.orders.platform, events, false",
    "io.vendor, kafka-spring-boot-starter, false",
    "shop.orders.platform, order-schemas, true",
    "org.mapstruct, mapstruct, true",
    "org.springframework.boot, spring-boot-starter-kafka, true"
  })
  void withoutJarsItDependsOnTheDependencies(String group, String artifact, boolean reported)
      throws IOException {
    assertThat(rules(group, artifact, LibrarySettings.DEFAULT).contains(UNUSED))
        .isEqualTo(reported);
  }
}
