package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.program.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Simulates output that a library has accepted but that only becomes durable with a flush, such as
 * a write to a {@code BufferedWriter} or a send that a framework flushes before its commit. A crash
 * before the flush loses it.
 */
final class Buffers {

  private final Machine machine;
  private final List<Pending> pending = new ArrayList<>();

  private record Pending(Step step, int records, boolean inHandler) {}

  Buffers(Machine machine) {
    this.machine = machine;
  }

  void add(Step step, int records) {
    pending.add(new Pending(step, records, machine.thread.handlers > 0));
    if (step.action() == Step.Marker.BUFFERED_WRITE) {
      machine.log(RunEvent.Kind.HELD, step.site(), records);
    }
  }

  /** Files are not told apart, so the flush of one is taken for that of all. */
  void flushFiles() {
    flush(each -> each.step().action() == Step.Marker.BUFFERED_WRITE);
  }

  void flushSends() {
    flush(each -> each.step().action() instanceof Step.Send);
  }

  private void flush(Predicate<Pending> which) {
    pending.stream()
        .filter(which)
        .forEach(each -> machine.done(each.step(), each.records(), each.inHandler()));
    pending.removeIf(which);
  }
}
