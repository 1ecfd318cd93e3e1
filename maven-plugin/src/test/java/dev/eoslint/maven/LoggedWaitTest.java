package dev.eoslint.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class LoggedWaitTest {

  private final RecordingLog log = new RecordingLog();

  @Test
  void longWaitIsLoggedNowAndThen() throws InterruptedException {
    assertThat(LoggedWait.until(answerAfter(75), () -> "0/2 modules done", log)).isEqualTo("done");
    assertThat(log.lines())
        .containsExactly(
            "[DEBUG] eoslint is still analyzing (30 s): 0/2 modules done",
            "[DEBUG] eoslint is still analyzing (60 s): 0/2 modules done");
  }

  @Test
  void ordinaryLogGetsALineOnlyEveryFiveMinutes() throws InterruptedException {
    LoggedWait.until(answerAfter(620), () -> "0/2 modules done", log);

    assertThat(log.lines())
        .filteredOn(line -> line.startsWith("[INFO]"))
        .containsExactly(
            "[INFO] eoslint is still analyzing (300 s): 0/2 modules done",
            "[INFO] eoslint is still analyzing (600 s): 0/2 modules done");
  }

  @Test
  void shortWaitIsNotLogged() throws InterruptedException {
    assertThat(LoggedWait.until(answerAfter(29), () -> "0/2 modules done", log)).isEqualTo("done");
    assertThat(log.lines()).isEmpty();
  }

  private static LoggedWait.Poll<String> answerAfter(long seconds) {
    AtomicLong clock = new AtomicLong();
    return (timeout, unit) -> clock.addAndGet(unit.toSeconds(timeout)) < seconds ? null : "done";
  }
}
