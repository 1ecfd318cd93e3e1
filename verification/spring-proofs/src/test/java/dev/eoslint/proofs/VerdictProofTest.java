package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.model.guarantee.Guarantee;
import dev.eoslint.proofs.beans.AckThenForwardInSteps;
import dev.eoslint.proofs.beans.ForwardInSteps;
import dev.eoslint.proofs.beans.PostInTaskInSteps;
import dev.eoslint.proofs.beans.PostWithKeyInSteps;
import dev.eoslint.proofs.beans.SingleWorker;
import dev.eoslint.proofs.programs.verdicts.Steps;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Listeners that crash at each step lose and duplicate what their verdicts say. */
@ExtendWith(BrokerExtension.class)
final class VerdictProofTest {

  @Test
  void exactlyOnce(Broker broker) {
    BootProject project =
        new BootProject(broker, ForwardInSteps.class, Steps.class).transactional();
    try (BootApplication app = project.start()) {
      crash(app, app::output).confirm(app.lintResult(), Guarantee.EXACTLY_ONCE);
    }
  }

  @Test
  void effectivelyOnce(Broker broker) {
    BootProject project = new BootProject(broker, PostWithKeyInSteps.class, Steps.class);
    try (Gateway gateway = Gateway.start();
        BootApplication app = project.with("gateway=" + gateway.address()).start()) {
      crash(app, gateway::effects).confirm(app.lintResult(), Guarantee.EFFECTIVELY_ONCE);
    }
  }

  @Test
  void atLeastOnce(Broker broker) {
    BootProject project = new BootProject(broker, ForwardInSteps.class, Steps.class);
    try (BootApplication app = project.start()) {
      CrashOutcome outcome = crash(app, app::output);

      outcome.confirm(app.lintResult(), Guarantee.AT_LEAST_ONCE);
      assertThat(outcome.duplicated()).containsExactly("sent");
    }
  }

  @Test
  void atMostOnce(Broker broker) {
    BootProject project =
        new BootProject(broker, AckThenForwardInSteps.class, Steps.class)
            .ackMode("manual_immediate");
    try (BootApplication app = project.start("commit-before-processing")) {
      CrashOutcome outcome = crash(app, app::output);

      outcome.confirm(app.lintResult(), Guarantee.AT_MOST_ONCE);
      assertThat(outcome.lost()).containsExactly("acknowledged");
    }
  }

  @Test
  void none(Broker broker) {
    BootProject project =
        new BootProject(broker, PostInTaskInSteps.class, SingleWorker.class, Steps.class);
    try (Gateway gateway = Gateway.start();
        BootApplication app =
            project
                .with("gateway=" + gateway.address())
                .start("auto-commit-with-async-processing")) {
      CrashOutcome outcome =
          CrashOutcome.of(
              app.bean(Steps.class),
              record -> {
                app.consumeDespiteCrash(record);
                Results.of(app.bean(ExecutorService.class).submit(() -> {}));
              },
              gateway::effects);

      outcome.confirm(app.lintResult(), Guarantee.NONE);
      assertThat(outcome.lost()).containsExactly("task started");
      assertThat(outcome.duplicated()).containsExactly("handed over");
    }
  }

  private static CrashOutcome crash(BootApplication app, Supplier<List<String>> results) {
    return CrashOutcome.of(app.bean(Steps.class), app::consumeDespiteCrash, results);
  }
}
