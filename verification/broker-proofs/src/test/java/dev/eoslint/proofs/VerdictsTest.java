package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.eoslint.proofs.programs.verdicts.CommitThenSend;
import dev.eoslint.proofs.programs.verdicts.KeyedRequest;
import dev.eoslint.proofs.programs.verdicts.RequestInTask;
import dev.eoslint.proofs.programs.verdicts.SendThenCommit;
import dev.eoslint.proofs.programs.verdicts.Steps;
import dev.eoslint.proofs.programs.verdicts.TransactionalRelay;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Poll loops that crash at each step lose and duplicate what their verdicts say. */
@ExtendWith(BrokerExtension.class)
@Tag("slow")
final class VerdictsTest {

  @FunctionalInterface
  private interface Loop<T> {
    void run(String brokers, String group, String from, T to, Steps steps, BooleanSupplier running)
        throws Exception;
  }

  /** {@link VerdictsLintTest} expects the same of eoslint. */
  static final Map<Class<?>, ProvenVerdict> VERDICTS =
      Map.of(
          TransactionalRelay.class, ProvenVerdict.EXACTLY_ONCE,
          KeyedRequest.class, ProvenVerdict.EFFECTIVELY_ONCE,
          SendThenCommit.class, ProvenVerdict.AT_LEAST_ONCE,
          CommitThenSend.class, ProvenVerdict.AT_MOST_ONCE,
          RequestInTask.class, ProvenVerdict.NONE);

  @Test
  void exactlyOnce(Broker broker) {
    TransactionalRelay program = new TransactionalRelay();
    CrashOutcome outcome = relay(broker, "exactly-once", program::run);

    outcome.confirm(verdictOf(program));
  }

  @Test
  void effectivelyOnce(Broker broker) {
    KeyedRequest program = new KeyedRequest();
    CrashOutcome outcome = post(broker, "effectively-once", program::run);

    outcome.confirm(verdictOf(program));
  }

  @Test
  void atLeastOnce(Broker broker) {
    SendThenCommit program = new SendThenCommit();
    CrashOutcome outcome = relay(broker, "at-least-once", program::run);

    outcome.confirm(verdictOf(program));
    assertThat(outcome.duplicated()).containsExactly("sent");
  }

  @Test
  void atMostOnce(Broker broker) {
    CommitThenSend program = new CommitThenSend();
    CrashOutcome outcome = relay(broker, "at-most-once", program::run);

    outcome.confirm(verdictOf(program));
    assertThat(outcome.lost()).containsExactly("committed");
  }

  @Test
  void none(Broker broker) {
    RequestInTask program = new RequestInTask();
    CrashOutcome outcome = post(broker, "none", program::run);

    outcome.confirm(verdictOf(program));
    assertThat(outcome.lost()).containsExactly("task started");
    assertThat(outcome.duplicated()).containsExactly("handed over");
  }

  private static ProvenVerdict verdictOf(Object program) {
    assertThat(VERDICTS).containsKey(program.getClass());
    return VERDICTS.get(program.getClass());
  }

  private static CrashOutcome relay(Broker broker, String name, Loop<String> loop) {
    Stage stage = Stage.of(broker, "verdict." + name);
    return crash(stage, loop, stage.output().name(), stage.output()::committed);
  }

  private static CrashOutcome post(Broker broker, String name, Loop<URI> loop) {
    try (Gateway gateway = Gateway.start()) {
      return crash(Stage.of(broker, "verdict." + name), loop, gateway.address(), gateway::effects);
    }
  }

  private static <T> CrashOutcome crash(
      Stage stage, Loop<T> loop, T to, Supplier<List<String>> results) {
    Steps steps = new Steps();
    return CrashOutcome.of(
        steps,
        record -> {
          stage.input().write(record);
          BooleanSupplier running = stage.before(stage.input().end());
          ThrowingCallable start =
              () ->
                  loop.run(
                      stage.brokers(),
                      stage.group().name(),
                      stage.input().name(),
                      to,
                      steps,
                      running);
          Throwable failure = catchThrowable(start);
          if (failure != null) {
            assertThat(failure).isInstanceOf(Steps.Crash.class);
            assertThatCode(start).doesNotThrowAnyException();
          }
        },
        results);
  }
}
