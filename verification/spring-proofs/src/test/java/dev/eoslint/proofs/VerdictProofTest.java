package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.proofs.programs.verdicts.Steps;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Listeners that crash at each step lose and duplicate what their verdicts say. */
@ExtendWith(BrokerExtension.class)
@Tag("slow")
final class VerdictProofTest {

  @Test
  void exactlyOnce(Broker broker) {
    try (BootApplication app = BootProgram.EXACTLY_ONCE.start(broker)) {
      crash(app, app::output).confirm(app.declaredVerdict());
    }
  }

  @Test
  void effectivelyOnce(Broker broker) {
    try (Gateway gateway = Gateway.start();
        BootApplication app = BootProgram.EFFECTIVELY_ONCE.start(broker, gateway)) {
      crash(app, gateway::effects).confirm(app.declaredVerdict());
    }
  }

  @Test
  void atLeastOnce(Broker broker) {
    try (BootApplication app = BootProgram.AT_LEAST_ONCE.start(broker)) {
      CrashOutcome outcome = crash(app, app::output);

      outcome.confirm(app.declaredVerdict());
      assertThat(outcome.duplicated()).containsExactly("sent");
    }
  }

  @Test
  void atMostOnce(Broker broker) {
    try (BootApplication app = BootProgram.AT_MOST_ONCE.start(broker)) {
      CrashOutcome outcome = crash(app, app::output);

      outcome.confirm(app.declaredVerdict());
      assertThat(outcome.lost()).containsExactly("acknowledged");
    }
  }

  @Test
  void none(Broker broker) {
    try (Gateway gateway = Gateway.start();
        BootApplication app = BootProgram.NO_GUARANTEE.start(broker, gateway)) {
      CrashOutcome outcome =
          CrashOutcome.of(
              app.bean(Steps.class),
              record -> {
                app.consumeDespiteCrash(record);
                Results.of(app.bean(ExecutorService.class).submit(() -> {}));
              },
              gateway::effects);

      outcome.confirm(app.declaredVerdict());
      assertThat(outcome.lost()).containsExactly("task started");
      assertThat(outcome.duplicated()).containsExactly("handed over");
    }
  }

  private static CrashOutcome crash(BootApplication app, Supplier<List<String>> results) {
    return CrashOutcome.of(app.bean(Steps.class), app::consumeDespiteCrash, results);
  }
}
