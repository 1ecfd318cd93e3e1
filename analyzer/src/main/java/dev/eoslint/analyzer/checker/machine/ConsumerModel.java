package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.library.LibraryCall;
import dev.eoslint.analyzer.checker.library.Operands;
import dev.eoslint.analyzer.checker.library.Values;
import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.checker.value.Aggregate;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The consumer: its positions, its commits and its rebalance listener.
 *
 * <p>Source: {@code KafkaConsumer} and {@code ConsumerCoordinator}.
 */
final class ConsumerModel {
  static final String MEMBERSHIP_LOST = "CommitFailedException";
  static final String TIMEOUT = "TimeoutException";
  private static final int MOST_POLLS = 12;

  private final Machine machine;
  private final Input input;
  private final int[] position = new int[Input.PARTITIONS];
  private final Set<Val> paused = new HashSet<>();
  private @Nullable LibraryCall subscription;
  private @Nullable Site lastPoll;
  private boolean inListener;
  private boolean inGroup = true;
  private boolean assigned;
  private boolean rejoined;
  private boolean wokenUp;
  private boolean sought;
  private boolean isNewGroup;
  private int polls;
  private int emptyPolls;
  private int deliveries;

  ConsumerModel(Machine machine, Scenario scenario) {
    this.machine = machine;
    this.input = scenario.input();
    Arrays.setAll(position, partition -> scenario.start().committed().get(partition));
  }

  int firstPoll() {
    return (1 << input.firstPoll()) - 1;
  }

  boolean isPastFirstPoll() {
    return polls > 1;
  }

  /** Returns a number that changes with each delivery of records. */
  int deliveries() {
    return deliveries;
  }

  Site lastPoll() {
    return lastPoll == null ? machine.program.code().roots().get(0).site() : lastPoll;
  }

  boolean isInRebalanceListener() {
    return inListener;
  }

  void wakeUp() {
    wokenUp = true;
  }

  /** Returns the set of records that the next life of the process will not read. */
  int passed() {
    int set = 0;
    for (int partition = 0; partition < Input.PARTITIONS; partition++) {
      boolean ownOffsets = machine.run.shows(Run.Trait.SEEKS_STORED_OFFSETS);
      set |=
          input.before(
              partition,
              (ownOffsets ? machine.durable.stored() : machine.durable.committed()).get(partition));
    }
    return set;
  }

  Val call(Step.Client client, Step step, LibraryCall call) {
    Val first = call.argument(0);
    if (client == Step.Client.SEEK_TO_END
        || (client == Step.Client.SEEK_TO_BEGINNING
            && !machine.run.struck.isEmpty()
            && !isNewGroup)) {
      // A real log has records before and after those of the search.
      machine.doubt(step.site(), Run.Doubt.UNKNOWN_SEEK);
    }
    return switch (client) {
      case POLL -> Values.polled(poll(step));
      case OTHER_POLL -> Values.polled(List.of());
      case STRAY_POLL -> Values.polled(strayPoll(step, call));
      case ASSIGNMENT -> Values.list(assigned || subscription == null ? partitions() : List.of());
      case PARTITIONS_FOR -> Values.list(partitions());
      case POSITION ->
          first instanceof Partition known
              ? new Offset(position[known.number()])
              : Operands.opaque(call);
      case COMMITTED -> offsets(call, this::committed);
      case BEGINNING_OFFSETS -> offsets(call, partition -> new Offset(0));
      case END_OFFSETS -> offsets(call, partition -> new Offset(input.end(partition)));
      default -> command(client, step, call);
    };
  }

  private Val command(Step.Client client, Step step, LibraryCall call) {
    Val first = call.argument(0);
    switch (client) {
      case OPEN -> {
        subscription = null;
        reset();
      }
      case SUBSCRIBE -> subscription = call;
      case ASSIGN -> {
        inGroup = false;
        if (first instanceof Aggregate given && given.elements().size() == 1) {
          machine.run.traits.add(Run.Trait.ASSIGNS_ONE_PARTITION);
        }
      }
      case UNSUBSCRIBE -> release();
      case CLOSE -> revoke(step.site(), RunEvent.Detail.ON_CLOSE);
      case COMMIT, COMMIT_ASYNC -> commit(client, step, call);
      case SEEK -> seek(first, call.argument(1), step);
      case SEEK_TO_BEGINNING ->
          partitionsIn(first).forEach(each -> seek(each, new Offset(0), step));
      case SEEK_TO_END ->
          partitionsIn(first)
              .forEach(
                  each -> seek(each, new Offset(input.end(((Partition) each).number())), step));
      case PAUSE -> paused.addAll(partitionsIn(first));
      case RESUME -> partitionsIn(first).forEach(paused::remove);
      case SEND_OFFSETS -> {
        Transaction transaction = machine.sends.forOffsets(step);
        offsetsIn(first, step.site())
            .forEach((partition, offset) -> transaction.addOffset(partition, offset, step.site()));
      }
      case ACKNOWLEDGE, REJECT -> machine.container.answer(client, step, call);
      default -> machine.sends.call(client, step);
    }
    return Data.named(step.name());
  }

  private List<Val> partitions() {
    return IntStream.range(0, Input.PARTITIONS)
        .filter(each -> input.end(each) > 0)
        .<Val>mapToObj(Partition::new)
        .toList();
  }

  /** An empty collection means all partitions, and an unknown one is taken to hold them all. */
  private List<Val> partitionsIn(Val given) {
    List<Val> elements = given instanceof Aggregate all ? all.elements() : List.of();
    return !elements.isEmpty() && elements.stream().allMatch(Partition.class::isInstance)
        ? elements
        : partitions();
  }

  private Val offsets(LibraryCall call, IntFunction<Val> offset) {
    if (call.argument(0) instanceof Partition one) {
      return offset.apply(one.number());
    }
    Map<Val, Val> found = new LinkedHashMap<>();
    partitionsIn(call.argument(0))
        .forEach(each -> found.put(each, offset.apply(((Partition) each).number())));
    return Values.map(found);
  }

  /**
   * A new group has no offset in a partition until its first commit there, which matters to a
   * rewind.
   */
  private Val committed(int partition) {
    int offset = machine.durable.committed().get(partition);
    isNewGroup |=
        offset == 0
            && !machine.run.struck.isEmpty()
            && machine.strikes(new Fault(Fault.Kind.NEW_GROUP, null, 0, ""));
    return isNewGroup && offset == 0 ? Val.NULL : new Offset(offset);
  }

  private List<Rec> poll(Step step) {
    lastPoll = step.site();
    if (machine.run.struck.stream().anyMatch(fault -> fault.detail().equals(MEMBERSHIP_LOST))
        && !rejoined) {
      // The consumer is out of its group, and starts anew at the committed offsets.
      rejoined = true;
      reset();
    }
    if (polls > 0 && machine.program.autoCommit()) {
      commitPositions(step.site(), RunEvent.Detail.AUTOMATICALLY);
    }
    if (polls == 1 && machine.strikes(new Fault(Fault.Kind.WAKEUP, step, 0, ""))) {
      machine.log(RunEvent.Kind.STOPPED, step.site(), 0);
      wokenUp = true;
    }
    if (wokenUp) {
      wokenUp = false;
      throw new Thrown(Failure.of("WakeupException"));
    } else if (polls == 1
        && inGroup
        && machine.strikes(new Fault(Fault.Kind.REBALANCE, step, 0, ""))) {
      machine.log(RunEvent.Kind.REBALANCED, step.site(), 0);
      revoke(step.site(), RunEvent.Detail.AUTOMATICALLY);
    }
    join();
    List<Rec> records = fetch(step.site());
    delivers(records, step.site());
    return records;
  }

  private void join() {
    if (!assigned) {
      assigned = true;
      notifyListener("onPartitionsAssigned");
    }
  }

  /** It gets records unless it does not wait. A record on its own comes later, to show its work. */
  private List<Rec> strayPoll(Step step, LibraryCall call) {
    if (!input.equals(Input.SINGLE) && !isZero(call.op().arguments().get(0))) {
      return poll(step);
    }
    join();
    return List.of();
  }

  private static boolean isZero(Op timeout) {
    return timeout instanceof Op.Call made
        ? made.arguments().size() == 1 && isZero(made.arguments().get(0))
        : timeout instanceof Op.Constant constant
            && String.valueOf(constant.value()).matches("0|.*ZERO");
  }

  /** Returns the next records, or ends the life once a few polls have had none. */
  List<Rec> fetch(Site poll) {
    lastPoll = poll;
    machine.run.traits.add(Run.Trait.POLLS);
    machine.scheduler.passTime();
    boolean first = polls++ == 0 && !machine.scenario.restart();
    List<Rec> records =
        input.records().stream()
            .limit(first ? input.firstPoll() : Long.MAX_VALUE)
            .filter(
                each ->
                    each.offset() >= position[each.partition()]
                        && !paused.contains(new Partition(each.partition())))
            .sorted(Comparator.comparingInt(Rec::partition))
            .limit(machine.program.largestPoll() == 1 ? 1 : Long.MAX_VALUE)
            .toList();
    if (sought && !records.isEmpty()) {
      // A seek drops what was fetched, and the partitions come back one by one.
      int last = records.get(records.size() - 1).partition();
      records = records.stream().filter(each -> each.partition() == last).toList();
    }
    sought = false;
    emptyPolls = records.isEmpty() ? emptyPolls + 1 : 0;
    if (emptyPolls > (paused.isEmpty() ? 1 : 3) || polls > MOST_POLLS) {
      throw new Halt(polls > MOST_POLLS ? Run.End.STUCK : Run.End.IDLE);
    }
    records.forEach(each -> position[each.partition()] = each.offset() + 1);
    return records;
  }

  void delivers(List<Rec> records, Site site) {
    deliveries++;
    if (!records.isEmpty()) {
      machine.log(RunEvent.Kind.DELIVERED, site, setOf(records));
    }
  }

  static int setOf(List<Rec> records) {
    return records.stream().mapToInt(each -> 1 << each.index()).sum();
  }

  private void revoke(Site site, RunEvent.Detail why) {
    if (machine.program.autoCommit()) {
      commitPositions(site, why);
    }
    release();
  }

  /** Gives the partitions up without a commit. */
  private void release() {
    if (assigned) {
      assigned = false;
      notifyListener("onPartitionsRevoked");
    }
    reset();
  }

  private void reset() {
    assigned = false;
    paused.clear();
    Arrays.setAll(position, machine.durable.committed()::get);
  }

  private void notifyListener(String method) {
    if (subscription != null && subscription.arguments().size() > 1) {
      inListener = true;
      try {
        machine.host.applyMethod(
            subscription.argument(1),
            method,
            List.of(Values.list(partitions())),
            subscription.op());
      } finally {
        inListener = false;
      }
    }
  }

  private void commit(Step.Client client, Step step, LibraryCall call) {
    if (client == Step.Client.COMMIT) {
      machine.mayThrow(
          Fault.Kind.THROWS, step, machine.strand.records, List.of(MEMBERSHIP_LOST, TIMEOUT));
    }
    Val first = call.argument(0);
    boolean named =
        first instanceof Aggregate
            || (first instanceof Data
                && (client == Step.Client.COMMIT
                    ? !isTimeLimit(call)
                    : call.arguments().size() > 1));
    if (named) {
      offsetsIn(first, step.site())
          .forEach(
              (partition, offset) ->
                  moveCommitted(partition, offset, step.site(), RunEvent.Detail.NONE));
      machine.snapshot();
    } else {
      commitPositions(step.site(), RunEvent.Detail.NONE);
    }
  }

  private static boolean isTimeLimit(LibraryCall call) {
    Op written = call.op().arguments().get(0);
    String name =
        written instanceof Op.Field field
            ? field.slot().name()
            : written instanceof Op.Local local
                ? local.name()
                : written instanceof Op.Call made ? made.type() : "";
    return call.arguments().size() == 1 && name.matches("(?i).*(timeout|duration).*");
  }

  Map<Integer, Integer> offsetsIn(Val given, Site site) {
    Map<Integer, Integer> found = new TreeMap<>();
    Values.entries(given)
        .orElseGet(() -> Map.of(given, given))
        .forEach(
            (key, value) -> {
              if (key instanceof Partition partition && value instanceof Offset offset) {
                found.put(partition.number(), offset.value());
              } else {
                machine.doubt(site, Run.Doubt.UNKNOWN_OFFSETS);
              }
            });
    return found;
  }

  private void commitPositions(Site site, RunEvent.Detail how) {
    for (int partition = 0; partition < Input.PARTITIONS; partition++) {
      moveCommitted(partition, position[partition], site, how);
    }
    machine.snapshot();
  }

  void moveCommitted(int partition, int offset, Site site, RunEvent.Detail how) {
    int passed =
        input.before(partition, offset)
            & ~input.before(partition, machine.durable.committed().get(partition));
    machine.durable = machine.durable.committing(partition, offset);
    if (passed != 0) {
      machine.log(
          new RunEvent(RunEvent.Kind.PASSED, site, passed, null, how, machine.strand.start));
    }
  }

  private void seek(Val partition, Val target, Step step) {
    boolean nothingStored = target instanceof Data answer && answer.is(Data.NO);
    if (!(partition instanceof Partition known)
        || !(target instanceof Offset || target instanceof Val.Num || nothingStored)) {
      if (isNewGroup) {
        throw new Thrown(Failure.of("NullPointerException"));
      }
      // Whatever the code has in mind, going back to the committed offsets raises no false alarm.
      machine.doubt(step.site(), Run.Doubt.UNKNOWN_SEEK);
      Arrays.setAll(position, machine.durable.committed()::get);
      return;
    }
    sought = polls > 0 && machine.program.container().isEmpty();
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
