package dev.eoslint.drills;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a drill does before it has a broker. The module drill-proofs tests the rest. */
final class DrillTest {
  private final AtomicInteger starts = new AtomicInteger();
  private ServerSocket silent;

  @BeforeEach
  void listen() throws IOException {
    silent = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
  }

  @AfterEach
  void applicationWasNeverStarted() throws IOException {
    silent.close();
    assertThat(starts).hasValue(0);
  }

  @Test
  void hasNoDefaultBroker() {
    assertThatThrownBy(() -> Drill.on(null)).hasMessage("The broker must not be empty.");
    assertThatThrownBy(() -> Drill.on(" ")).hasMessage("The broker must not be empty.");
  }

  /** The wildcard address is not loopback, and yet leads only to this test's socket. */
  @Test
  void refusesARemoteBrokerUnlessAllowed() {
    assertThatThrownBy(on("0.0.0.0")::redeliver)
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("allowRemoteBroker()");
    assertThatThrownBy(on("0.0.0.0").allowRemoteBroker()::redeliver)
        .isInstanceOf(InconclusiveDrillError.class)
        .hasMessageContaining("no broker answers at 0.0.0.0");
  }

  @Test
  void namesWhatIsMissing() {
    Drill drill = on("localhost");

    assertThatThrownBy(drill::abortedInput).hasMessage("This drill needs sentinel().");
    assertThatThrownBy(drill::fenceBeforeCommit).hasMessageContaining("transactionalIdPrefix()");
    assertThatThrownBy(() -> drill.secondInstance(() -> () -> {}))
        .hasMessageContaining("each of the two");
    assertThatThrownBy(() -> drill.killMidBatch(() -> 0)).hasMessageContaining("ChildProcess");
    assertThatThrownBy(new DrillResult(Optional.empty(), List.of())::output)
        .hasMessageContaining("outputTopic()");
  }

  @Test
  void usedContextIsNoFirstInstance() {
    Drill drill = on("localhost").runningApplication(() -> {}, starts::incrementAndGet);

    assertThatThrownBy(() -> drill.secondInstance(() -> () -> {}))
        .hasMessageContaining("two new instances");
  }

  @Test
  void emptyPrefixCannotNameEveryId() {
    assertThatThrownBy(() -> on("localhost").transactionalIdPrefix(""))
        .hasMessageContaining("must not be empty");
  }

  @ParameterizedTest
  @ValueSource(strings = {"bootstrap.servers", "group.id", "transactional.id"})
  void settingsCannotWidenWhatItTouches(String key) {
    assertThatThrownBy(() -> on("localhost").clientSetting(key, "other")).hasMessageContaining(key);
  }

  @Test
  void interruptEndsTheDrillAndStaysSet() {
    Thread.currentThread().interrupt();

    assertThatThrownBy(on("localhost")::redeliver).hasCauseInstanceOf(InterruptedException.class);
    assertThat(Thread.interrupted()).isTrue();
  }

  private Drill on(String host) {
    return Drill.on(host + ":" + silent.getLocalPort())
        .group("billing")
        .topic("orders")
        .record("alice", "order-1")
        .timeout(Duration.ofMillis(200))
        .application(() -> {
          starts.incrementAndGet();
          return () -> {};
        });
  }
}
