package dev.eoslint.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.SettingsException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A library that polls, and hands the records to the application. */
final class LibraryLoopTest {
  private static final Map<String, String> LIBRARY =
      Map.of(
          "house/bus/Handler.java",
          "package house.bus; public interface Handler { void handle(String message); }",
          "house/bus/Silent.java",
          "package house.bus; class Silent implements Handler { public void handle(String message) {} }",
          "house/bus/Names.java",
          "package house.bus; public class Names { public static String of(String team) { return team; } }",
          "house/bus/Bus.java",
          """
          package house.bus;
          import java.util.*;
          import org.apache.kafka.clients.consumer.*;
          public class Bus {
            public static final Map<String, Handler> HANDLERS = new java.util.concurrent.ConcurrentHashMap<>();
            public static void run(Handler handler) { loop(handler); }
            public static void register(String name, Runnable task) { HANDLERS.put(name, message -> task.run()); }
            private static void loop(Handler handler) {
              var consumer = new KafkaConsumer<String, String>(Map.of("group.id", "g", "enable.auto.commit", "false"));
              consumer.subscribe(List.of("orders"));
              while (true) {
                for (ConsumerRecord<String, String> record : consumer.poll(java.time.Duration.ofSeconds(1))) {
                  handler.handle(record.value());
                }
                consumer.commitSync();
              }
            }
          }
          """);

  @TempDir private Path folder;

  private LintResult lint(String imported, String members) throws IOException {
    Path jar = Packaging.jar(folder.resolve("repository/bus.jar"), LIBRARY, false);
    String main =
        "package shop;\nimport house.bus.%s;\nclass Main {\n%s\n}".formatted(imported, members);
    return Outcome.lint(
        new SplitProject(Map.of("src/main/java/shop/Main.java", main), Map.of())
            .writeTo(folder.resolve("shop")),
        Outcome.with(jar));
  }

  @Test
  void theApplicationsHandlerRunsInIt() throws IOException {
    LintResult result =
        lint(
            "Bus",
            """
            org.springframework.web.client.RestTemplate rest;
            void start() { Bus.run(order -> rest.postForObject("/charges", order, String.class)); }
            """);

    assertThat(Outcome.of(result).findings())
        .containsExactly("WARNING external-effect-without-idempotency-key");
    assertThat(Outcome.of(result).verdicts()).containsExactly("Bus.loop at-least-once");
    assertThat(result.coverage().gaps()).isEmpty();
  }

  @Test
  void anUnmetPromiseStandsWhereTheApplicationStartsIt() throws IOException, SettingsException {
    Path project = lint("Bus", "void start() { Bus.run(order -> {}); }").root();
    Files.writeString(project.resolve("eoslint.yml"), "guarantees:\n  Bus.loop: exactly-once\n");

    assertThat(
            Outcome.lint(
                    project,
                    project.resolve("eoslint.yml"),
                    Outcome.with(folder.resolve("repository/bus.jar")))
                .findings())
        .singleElement()
        .matches(finding -> finding.rule().equals("unmet-guarantee"))
        .matches(finding -> finding.site().library().isEmpty());
  }

  @Test
  void aHandlerThatIsNotSeenIsNotTakenForTheLibrarysOwn() throws IOException {
    LintResult result = lint("*", "void start(Handler handler) { Bus.run(handler); }");

    assertThat(result.coverage().gaps())
        .anyMatch(gap ->
            gap.reason().startsWith("'Handler.handle' could not be traced to an implementation"));
  }

  @Test
  void aLoopThatNothingIsSeenToStartIsAGap() throws IOException {
    LintResult result = lint("Names", "String team() { return Names.of(\"shop\"); }");

    assertThat(Outcome.of(result).verdicts()).isEmpty();
    assertThat(result.coverage().gaps())
        .singleElement()
        .matches(gap -> gap.site().startLine() == 2)
        .matches(gap -> gap.reason().startsWith("'Bus.loop' in bus.jar consumes records"));
  }
}
