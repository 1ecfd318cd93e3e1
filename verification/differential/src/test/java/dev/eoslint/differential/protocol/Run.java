package dev.eoslint.differential.protocol;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

/** One run of a program: the world that its stand-ins share, and what they have observed. */
final class Run {
  private static final ThreadLocal<Run> CURRENT = new InheritableThreadLocal<>();
  private static final long TICK_MILLIS = 400;
  private final Scenario scenario;
  private final Tasks tasks;
  private final List<EnforcingProducer<?, ?>> producers = new ArrayList<>();
  private final List<Scenario.Injection> possibleFailures = new ArrayList<>();
  private final Set<Violation> violations = new LinkedHashSet<>();
  private int calls;
  private long clock;
  private boolean injected;
  private boolean over;

  private Run(Scenario scenario) {
    this.scenario = scenario;
    this.tasks = new Tasks(scenario.overlapping());
  }

  /** Runs {@code program} and its tasks to their end. */
  static Run of(Scenario scenario, Callable<?> program) throws InterruptedException {
    Run run = new Run(scenario);
    CURRENT.set(run);
    try {
      // The future takes what the program throws: it may end so, and only its calls are judged.
      new FutureTask<>(program).run();
      run.tasks.awaitAll();
      run.exit();
    } finally {
      CURRENT.remove();
    }
    return run;
  }

  static Run current() {
    return CURRENT.get();
  }

  Scenario scenario() {
    return scenario;
  }

  Tasks tasks() {
    return tasks;
  }

  synchronized long tick() {
    clock += TICK_MILLIS;
    return clock;
  }

  synchronized void add(EnforcingProducer<?, ?> producer) {
    producers.add(producer);
  }

  synchronized List<EnforcingProducer<?, ?>> producers() {
    return List.copyOf(producers);
  }

  /** Notes a call that can fail in these ways, and returns the failure if this run has it here. */
  synchronized Optional<Failure> failureAt(Failure... possible) {
    int call = calls++;
    Stream.of(possible)
        .forEach(failure -> possibleFailures.add(new Scenario.Injection(call, failure)));
    Optional<Failure> failure =
        scenario.injection().filter(each -> each.call() == call).map(Scenario.Injection::failure);
    if (failure.isPresent()) {
      injected = true;
    }
    if (failure.equals(Optional.of(Failure.APPLICATION))) {
      producers.forEach(EnforcingProducer::noteApplicationFailure);
    }
    return failure;
  }

  synchronized List<Scenario.Injection> possibleFailures() {
    return List.copyOf(possibleFailures);
  }

  /** Returns whether the program may have met an exception so far. */
  synchronized boolean isDisturbed() {
    return injected
        || violations.stream().anyMatch(Violation::breaksProtocol)
        || scenario.input() == Scenario.Input.MALFORMED_ITEM;
  }

  synchronized void observe(Violation.Kind kind, Throwable trace) {
    if (!over) {
      violations.add(Violation.at(kind, trace));
    }
    // What follows an overlap depends on a race.
    over = over || kind == Violation.Kind.OVERLAP;
  }

  synchronized void exit() {
    producers.forEach(EnforcingProducer::noteExit);
    over = true;
  }

  synchronized List<Violation> violations() {
    return List.copyOf(violations);
  }
}
