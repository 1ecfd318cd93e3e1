package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.lint.LintSettings;
import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.model.guarantee.Guarantee;
import dev.eoslint.proofs.programs.verdicts.CommitThenSend;
import dev.eoslint.proofs.programs.verdicts.KeyedRequest;
import dev.eoslint.proofs.programs.verdicts.RequestInTask;
import dev.eoslint.proofs.programs.verdicts.SendThenCommit;
import dev.eoslint.proofs.programs.verdicts.Steps;
import dev.eoslint.proofs.programs.verdicts.TransactionalRelay;
import dev.eoslint.rules.BuiltInRules;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Poll loops that crash at each step lose and duplicate what their verdicts say. */
@ExtendWith(BrokerExtension.class)
@Tag("slow")
final class VerdictsTest {

  @FunctionalInterface
  private interface Loop<T> {
    void run(String brokers, String group, String from, T to, Steps steps, BooleanSupplier running)
        throws Exception;
  }

  @TempDir private Path project;

  @Test
  void exactlyOnce(Broker broker) throws IOException {
    CrashOutcome outcome = relay(broker, "exactly-once", new TransactionalRelay()::run);

    outcome.confirm(lint(TransactionalRelay.class), Guarantee.EXACTLY_ONCE);
  }

  @Test
  void effectivelyOnce(Broker broker) throws IOException {
    CrashOutcome outcome = post(broker, "effectively-once", new KeyedRequest()::run);

    outcome.confirm(lint(KeyedRequest.class), Guarantee.EFFECTIVELY_ONCE);
  }

  @Test
  void atLeastOnce(Broker broker) throws IOException {
    CrashOutcome outcome = relay(broker, "at-least-once", new SendThenCommit()::run);

    outcome.confirm(lint(SendThenCommit.class), Guarantee.AT_LEAST_ONCE);
    assertThat(outcome.duplicated()).containsExactly("sent");
  }

  @Test
  void atMostOnce(Broker broker) throws IOException {
    CrashOutcome outcome = relay(broker, "at-most-once", new CommitThenSend()::run);

    outcome.confirm(lint(CommitThenSend.class), Guarantee.AT_MOST_ONCE);
    assertThat(outcome.lost()).containsExactly("committed");
  }

  @Test
  void none(Broker broker) throws IOException {
    CrashOutcome outcome = post(broker, "none", new RequestInTask()::run);

    outcome.confirm(lint(RequestInTask.class), Guarantee.NONE);
    assertThat(outcome.lost()).containsExactly("task started");
    assertThat(outcome.duplicated()).containsExactly("handed over");
  }

  private LintResult lint(Class<?> program) throws IOException {
    for (Class<?> type : List.of(program, Steps.class)) {
      Path copy = project.resolve("src/main/java/" + type.getName().replace('.', '/') + ".java");
      Files.createDirectories(copy.resolveSibling(""));
      Files.copy(Repository.sourceOf(type), copy);
    }
    return new Linter(BuiltInRules.ruleSet())
        .lint(new LintRequest(project, List.of(project), LintSettings.defaults()));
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
