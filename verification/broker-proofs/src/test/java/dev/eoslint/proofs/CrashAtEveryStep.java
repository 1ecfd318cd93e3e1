package dev.eoslint.proofs;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** Crashes a program at step n of record n, and restarts it, so that every step fails once. */
final class CrashAtEveryStep {

  /**
   * A program that passes the current value to {@code step} between any two of its steps. The last
   * step, after the commit, is its question to {@code running}: a call with the value at that point
   * would be work that a crash loses.
   */
  @FunctionalInterface
  interface Program {
    void run(
        String brokers,
        String group,
        String from,
        String to,
        Consumer<String> step,
        BooleanSupplier running)
        throws Exception;
  }

  private static final String CRASH = "injected crash";

  private final List<String> records;
  private final Map<String, Integer> stepsTaken = new HashMap<>();

  CrashAtEveryStep(int steps) {
    records = IntStream.rangeClosed(1, steps).mapToObj(number -> "r" + number).toList();
  }

  List<String> records() {
    return records;
  }

  /** Runs {@code program} until it has consumed all records, and returns its committed output. */
  List<String> run(Broker broker, String name, Program program) {
    return run(broker, name, program, records);
  }

  private List<String> run(Broker broker, String name, Program program, List<String> input) {
    stepsTaken.clear();
    Stage stage = Stage.of(broker, name, input.toArray(String[]::new));
    ThrowingCallable start = () -> start(program, stage, input.size());
    for (String record : records) {
      assertThatThrownBy(start).hasMessage(CRASH + " at " + record);
    }
    assertThatCode(start).doesNotThrowAnyException();
    return stage.output().committed();
  }

  /** Returns the same for an input that has all records twice. Only the first ones meet a crash. */
  List<String> runPublishedTwice(Broker broker, String name, Program program) {
    List<String> input = new ArrayList<>(records);
    input.addAll(records);
    return run(broker, name, program, input);
  }

  private void start(Program program, Stage stage, int end) throws Exception {
    BooleanSupplier running = stage.before(end);
    Set<String> batch = new LinkedHashSet<>();
    program.run(
        stage.brokers(),
        stage.group().name(),
        stage.input().name(),
        stage.output().name(),
        record -> {
          batch.add(record);
          step(record);
        },
        () -> {
          batch.forEach(this::step);
          batch.clear();
          return running.getAsBoolean();
        });
  }

  private void step(String record) {
    if (stepsTaken.merge(record, 1, Integer::sum) == records.indexOf(record) + 1) {
      throw new IllegalStateException(CRASH + " at " + record);
    }
  }
}
