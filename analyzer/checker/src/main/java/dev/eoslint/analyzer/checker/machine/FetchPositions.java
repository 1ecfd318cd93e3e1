package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.library.Operands;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Failure;
import dev.eoslint.analyzer.checker.value.Thrown;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.checker.value.Val.Offset;
import dev.eoslint.analyzer.checker.value.Val.Partition;
import dev.eoslint.analyzer.checker.value.Val.Rec;
import dev.eoslint.analyzer.model.Site;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Simulates the consumer's position, the offset that it reads next in each partition, and the calls
 * that bear on it, such as {@code seek}, {@code pause} and {@code resume}.
 */
final class FetchPositions {
  private final Machine machine;
  private final Input input;
  private final int[] position = new int[Input.PARTITIONS];
  private final Set<Val> paused = new HashSet<>();
  private boolean sought;

  FetchPositions(Machine machine, Scenario scenario) {
    this.machine = machine;
    this.input = scenario.input();
    Arrays.setAll(position, scenario.start().committed()::get);
  }

  int of(int partition) {
    return position[partition];
  }

  boolean isPaused() {
    return !paused.isEmpty();
  }

  void pause(Val partitions) {
    paused.addAll(input.partitionsIn(partitions));
  }

  void resume(Val partitions) {
    input.partitionsIn(partitions).forEach(paused::remove);
  }

  /** Goes back to the committed offsets and resumes all partitions, as a new assignment does. */
  void reset() {
    paused.clear();
    Arrays.setAll(position, machine.durable.committed()::get);
  }

  /** Returns the records at the positions, among the first {@code written} of the input. */
  List<Rec> available(int written) {
    List<Rec> records =
        input.records().stream()
            .limit(written)
            .filter(each ->
                each.offset() >= position[each.partition()]
                    && !paused.contains(new Partition(each.partition())))
            .sorted(Comparator.comparingInt(Rec::partition))
            .limit(machine.program.largestPoll() == 1 ? 1 : Long.MAX_VALUE)
            .toList();
    if (sought && !records.isEmpty()) {
      // A seek drops what was fetched, and the partitions come back one by one.
      int last = records.get(records.size() - 1).partition();
      return records.stream().filter(each -> each.partition() == last).toList();
    }
    return records;
  }

  /** Moves past the records that a poll returns. */
  void advance(List<Rec> records) {
    sought = false;
    records.forEach(each -> position[each.partition()] = each.offset() + 1);
  }

  void seekToBeginning(Val partitions, Step step) {
    if (!machine.run.struck.isEmpty() && !machine.commits.isNewGroup()) {
      // A real log has older records than those of the search.
      machine.doubt(step.site(), Run.Doubt.READS_ALL_AGAIN);
    }
    input.partitionsIn(partitions).forEach(each -> seek(each, new Offset(0), step));
  }

  void seekToEnd(Val partitions, Step step) {
    // A real log has later records than those of the search.
    machine.doubt(step.site(), Run.Doubt.UNKNOWN_SEEK);
    input
        .partitionsIn(partitions)
        .forEach(each -> seek(each, new Offset(input.end(((Partition) each).number())), step));
  }

  void seek(Val partition, Val target, Step step) {
    boolean nothingStored = target instanceof Data answer && answer.is(Data.NO);
    if (!(partition instanceof Partition known)
        || !(target instanceof Offset || target instanceof Val.Num || nothingStored)) {
      if (machine.commits.isNewGroup()) {
        throw new Thrown(Failure.of("NullPointerException"));
      }
      // The target is unknown. Assume the committed offsets, which cannot cause a false finding.
      machine.doubt(step.site(), Run.Doubt.UNKNOWN_SEEK);
      Arrays.setAll(position, machine.durable.committed()::get);
      return;
    }
    sought = machine.consumer.hasPolled() && machine.program.container().isEmpty();
    if (machine.lookups.hasReadOffsets()) {
      machine.run.traits.add(Run.Trait.SEEKS_STORED_OFFSETS);
    }
    long limit = target instanceof Offset ? Integer.MAX_VALUE : input.end(known.number());
    int offset = (int) Math.min(Operands.number(target, 0), limit);
    seek(known.number(), offset, step.site(), RunEvent.Detail.NONE);
  }

  void seek(int partition, int offset, Site site, RunEvent.Detail how) {
    position[partition] = Math.max(0, offset);
    machine.log(RunEvent.Kind.SOUGHT, site, input.before(partition, Integer.MAX_VALUE), how);
  }
}
