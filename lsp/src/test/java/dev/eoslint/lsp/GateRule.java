package dev.eoslint.lsp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.lint.Linter;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.rule.RuleDescription;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.RuleSet;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.rules.BuiltInRules;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports each producer, and can hold the full pass, which is the only one that runs it. */
@RuleInfo(
    name = "gate",
    title = "Every producer",
    since = "0.1.0",
    severity = Severity.WARNING,
    confidence = Confidence.HIGH,
    tags = {})
final class GateRule implements Rule {

  private final AtomicInteger runs = new AtomicInteger();
  private final Semaphore toHold = new Semaphore(0);
  private final Semaphore held = new Semaphore(0);
  private final Semaphore released = new Semaphore(0);
  private volatile boolean failing;

  /** Returns a linter with the built-in rules and this one. */
  Linter amongBuiltInRules() {
    RuleSet builtIn = BuiltInRules.ruleSet();
    return new Linter(
        new RuleSet(
            Stream.concat(builtIn.rules().stream(), Stream.of(this)).toList(),
            Stream.concat(
                    builtIn.descriptions().stream(),
                    Stream.of(RuleDescription.of(GateRule.class, "/")))
                .toList(),
            Stream.concat(builtIn.onByDefault().stream(), Stream.of("gate"))
                .collect(Collectors.toSet())));
  }

  int runs() {
    return runs.get();
  }

  void setFailing(boolean on) {
    failing = on;
  }

  void release() {
    released.release();
  }

  void holdNextRun() {
    toHold.release();
  }

  void awaitHeld() throws InterruptedException {
    assertThat(held.tryAcquire(RecordingClient.PATIENCE_SECONDS, TimeUnit.SECONDS)).isTrue();
  }

  @Override
  public List<Problem> judge(KafkaApplication application) {
    runs.incrementAndGet();
    if (failing) {
      throw new OutOfMemoryError();
    }
    if (toHold.tryAcquire()) {
      held.release();
      released.acquireUninterruptibly();
    }
    return application.producers().stream()
        .map(producer -> Problem.at(producer.creation(), "Here is a producer."))
        .toList();
  }
}
