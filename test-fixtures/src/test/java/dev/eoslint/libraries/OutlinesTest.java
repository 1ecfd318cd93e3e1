package dev.eoslint.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.lint.LibrarySettings;
import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.LintSession;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.fixtures.ShippedLinter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What jars and generated files declare counts, even if their code is not followed. */
final class OutlinesTest {
  private static final String WIRED = "@org.springframework.beans.factory.annotation.Autowired ";

  /** No code is read from a jar with this package. */
  private static final String UNREAD = "com.azure.shop";

  @TempDir private Path folder;

  private Path service(String members, String body) throws IOException {
    Service service = new Service();
    service.setting("spring.kafka.producer.transaction-id-prefix=orders-${HOSTNAME}-");
    service.listening(WIRED + members, body);
    return service.writeTo(folder.resolve("orders"));
  }

  private LibrarySettings sdk(String packageName, String members) throws IOException {
    String code =
        "package %s; import org.springframework.web.client.*; public class Sdk { %s }"
            .formatted(packageName, members);
    return Outcome.with(
        Packaging.jar(
            folder.resolve("repository/sdk-1.0.jar"),
            Map.of(packageName.replace('.', '/') + "/Sdk.java", code),
            false));
  }

  private static List<Finding> effects(LintResult result) {
    return result.findings().stream()
        .filter(finding -> finding.rule().equals("external-effect-in-transaction"))
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"sdk.first", "sdk.second()", "sdk.third"})
  void aClientIsKnownByAFieldAResultOrASupertype(String client) throws IOException {
    LibrarySettings jar =
        sdk(
            UNREAD,
            "public RestTemplate first; public RestTemplate second() { return first; } public Link third; public static class Link extends RestTemplate {}");
    Path project =
        service(UNREAD + ".Sdk sdk;", client + ".put(\"https://stock.example/last\", order);");

    assertThat(Outcome.lint(project, jar).guarantees().map().pipelines().get(0).effects())
        .map(effect -> effect.call())
        .containsExactly("RestTemplate.put");
  }

  @Test
  void aClientFromAGetterOfTheProjectKeepsItsRow() throws IOException {
    LibrarySettings jar =
        sdk(
            UNREAD,
            "public static class SearchClient { public Object prepareIndex(String id) { return id; } }");
    Path project =
        service(
            "Holder holder; static class Holder { %s.Sdk.SearchClient client; %1$s.Sdk.SearchClient getClient() { return client; } }"
                .formatted(UNREAD),
            "Object request = holder.getClient().prepareIndex(order);");

    assertThat(effects(Outcome.lint(project, jar))).hasSize(1);
  }

  @Test
  void nobodyIsAskedForTheSourcesOfAJar() throws IOException {
    LibrarySettings jar = sdk(UNREAD, "public void book(String order) {}");

    assertThat(
            Outcome.lint(service(UNREAD + ".Sdk sdk;", "sdk.book(order);"), jar).coverage().gaps())
        .map(CoverageGap::remedy)
        .anyMatch(remedy -> remedy.startsWith("Declare"))
        .noneMatch(remedy -> remedy.contains("sources"));
  }

  @Test
  void aRequestInAnSdkIsNamedAndCuredAtItsCall() throws IOException {
    LibrarySettings jar =
        sdk(
            "io.vendor",
            "public void refund(String id) { new RestTemplate().postForLocation(\"https://pay.example/refunds\", id); }");

    assertThat(effects(Outcome.lint(service("io.vendor.Sdk sdk;", "sdk.refund(order);"), jar)))
        .singleElement()
        .satisfies(finding -> {
          assertThat(finding.site().file()).isEqualTo(Service.LISTENER);
          assertThat(finding.message()).startsWith("HTTP request 'Sdk.refund' inside");
          assertThat(finding.fix()).startsWith("Pass an idempotency key if the library takes one,");
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"target/generated-sources/openapi", "build/generated/src/main/java"})
  void aSessionFollowsTheGeneratedClient(String output) throws IOException {
    Path project = service("bank.PayoutsApi api;", "api.createPayout(order);");
    Path client =
        Files.createDirectories(project.resolve(output).resolve("bank")).resolve("PayoutsApi.java");
    String code =
        "package bank; public class PayoutsApi { ApiClient apiClient; public void createPayout(String body) { apiClient.invokeAPI(\"/payouts\", \"DELETE\", body); } }";
    LintRequest request = new LintRequest(project, List.of(project), LintSettings.defaults());
    LintSession session = ShippedLinter.INSTANCE.openSession();

    assertThat(effects(session.lint(request, () -> false))).hasSize(1);
    Files.writeString(client, code);
    assertThat(effects(session.lint(request, () -> false))).isEmpty();
    Files.writeString(client, code.replace("DELETE", "POST"));
    assertThat(effects(session.lint(request, () -> false))).hasSize(1);
    Files.writeString(client, "package bank; class {{");
    assertThat(effects(session.lint(request, () -> false))).hasSize(1);
  }
}
