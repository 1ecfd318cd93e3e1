package dev.eoslint.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Severity;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ProgressLineTest {

  private static final String LOG =
      """
      Analyzing (10 s): 1/3 modules done, now at Orders.on in 'orders'
      Analyzing (40 s): 1/3 modules done, now at Orders.on in 'orders'
      Analyzing (75 s): 1/3 modules done, now at Orders.on in 'orders'
      """;

  @Test
  void redrawsOneLineAndErasesIt() {
    assertThat(output(true, Map.of(), 5))
        .isEqualTo(
            "\rAnalyzing (2 s): reading files\rAnalyzing (5 s): 1/3 modules done, now at Orders.on in 'orders'\r"
                + " ".repeat(63)
                + "\r");
  }

  @Test
  void lineFitsTheTerminal() {
    assertThat(output(true, Map.of("COLUMNS", "50"), 5).split("\r", -1))
        .contains("Analyzing (5 s): 1/3 modules done, now at Orders.")
        .allMatch(drawn -> drawn.length() < 50);
  }

  @Test
  void shortRunStaysOutOfLogs() {
    assertThat(output(false, Map.of(), 5, 9)).isEmpty();
    assertThat(output(true, Map.of("CI", "true"), 5, 9)).isEmpty();
    assertThat(output(true, Map.of("TERM", "dumb"), 5, 9)).isEmpty();
  }

  @Test
  void longRunAddsALineToALogNowAndThen() {
    int[] seconds = {9, 10, 11, 39, 40, 69, 75};

    assertThat(output(false, Map.of(), seconds)).isEqualTo(LOG);
    assertThat(output(true, Map.of("CI", "true"), seconds)).isEqualTo(LOG);
    assertThat(output(true, Map.of("TERM", "dumb"), seconds)).isEqualTo(LOG);
  }

  @Test
  void briefLogGetsALineOnlyEveryFiveMinutesAndNoAfterword() {
    assertThat(output(true, /* brief= */ true, Map.of(), 10, 299, 300, 599))
        .isEqualTo("Analyzing (300 s): 1/3 modules done, now at Orders.on in 'orders'\n");
  }

  private static String output(boolean terminal, Map<String, String> environment, int... seconds) {
    return output(terminal, /* brief= */ false, environment, seconds);
  }

  /** Draws at 1 and 2 seconds, then with one module done at {@code seconds}, and after the end. */
  private static String output(
      boolean terminal, boolean brief, Map<String, String> environment, int... seconds) {
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    AtomicLong clock = new AtomicLong();
    ProgressLine line =
        new ProgressLine(
            new Surroundings(
                InputStream.nullInputStream(),
                OutputStream.nullOutputStream(),
                err,
                environment,
                Path.of(""),
                terminal,
                Layout.AUTO,
                clock::get),
            brief);
    IntConsumer drawAt =
        second -> {
          clock.set(Duration.ofSeconds(second).toNanos());
          line.draw();
        };
    try (line) {
      IntStream.of(1, 2).forEach(drawAt);
      line.listener().modulesScheduled(3);
      line.listener().inModule("billing").moduleAnalyzed();
      var search =
          line.listener().inModule("orders").begin("Orders.on", Site.startOf("Orders.java"));
      IntStream.of(seconds).forEach(drawAt);
      if (brief) {
        search.end();
        line.finish(Severity.INFO);
      }
    }
    drawAt.accept(600);
    return err.toString(StandardCharsets.UTF_8);
  }
}
