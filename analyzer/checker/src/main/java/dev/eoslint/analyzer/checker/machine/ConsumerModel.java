package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.library.LibraryCall;
import dev.eoslint.analyzer.checker.library.Operands;
import dev.eoslint.analyzer.checker.library.Values;
import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Failure;
import dev.eoslint.analyzer.checker.value.Thrown;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.checker.value.Val.Offset;
import dev.eoslint.analyzer.checker.value.Val.Partition;
import dev.eoslint.analyzer.checker.value.Val.Rec;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Site;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the calls on a {@code KafkaConsumer} for the model checker. It answers polls itself,
 * and passes the others on to {@link FetchPositions}, {@link CommittedOffsets} and {@link
 * GroupMembership}.
 *
 * <p>Source: {@code KafkaConsumer}.
 */
final class ConsumerModel {
  static final String MEMBERSHIP_LOST = "CommitFailedException";
  static final String TIMEOUT = "TimeoutException";
  private static final int MOST_POLLS = 12;

  private final Machine machine;
  private final Input input;
  private @Nullable Site lastPoll;
  private boolean wokenUp;
  private int polls;
  private int emptyPolls;
  private int deliveries;

  ConsumerModel(Machine machine, Scenario scenario) {
    this.machine = machine;
    this.input = scenario.input();
  }

  /** Returns the set of the records of the first poll. */
  int firstPoll() {
    return (1 << input.firstPoll()) - 1;
  }

  boolean hasPolled() {
    return polls > 0;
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

  void wakeUp() {
    wokenUp = true;
  }

  Val call(Step.Client client, Step step, LibraryCall call) {
    Val first = call.argument(0);
    return switch (client) {
      case POLL -> Values.polled(poll(step));
      case OTHER_POLL -> Values.polled(List.of());
      case STRAY_POLL -> Values.polled(strayPoll(step, call));
      case ASSIGNMENT -> Values.list(machine.membership.assignment());
      case PARTITIONS_FOR -> Values.list(input.partitions());
      case POSITION ->
          first instanceof Partition known
              ? new Offset(machine.positions.of(known.number()))
              : Operands.opaque(call);
      case COMMITTED -> offsets(call, machine.commits::committed);
      case BEGINNING_OFFSETS -> offsets(call, partition -> new Offset(0));
      case END_OFFSETS -> offsets(call, partition -> new Offset(input.end(partition)));
      default -> command(client, step, call);
    };
  }

  private Val command(Step.Client client, Step step, LibraryCall call) {
    Val first = call.argument(0);
    switch (client) {
      case OPEN -> machine.membership.open();
      case SUBSCRIBE -> machine.membership.subscribe(call);
      case ASSIGN -> machine.membership.assign(first);
      case UNSUBSCRIBE -> machine.membership.release();
      case CLOSE -> machine.membership.revoke(step.site(), RunEvent.Detail.ON_CLOSE);
      case COMMIT, COMMIT_ASYNC -> machine.commits.commit(client, step, call);
      case SEEK -> machine.positions.seek(first, call.argument(1), step);
      case SEEK_TO_BEGINNING -> machine.positions.seekToBeginning(first, step);
      case SEEK_TO_END -> machine.positions.seekToEnd(first, step);
      case PAUSE -> machine.positions.pause(first);
      case RESUME -> machine.positions.resume(first);
      case SEND_OFFSETS -> {
        Transaction transaction = machine.sends.forOffsets(step);
        machine
            .commits
            .offsetsFor(transaction, first, step.site())
            .forEach((partition, offset) -> transaction.addOffset(partition, offset, step.site()));
      }
      case ACKNOWLEDGE, REJECT, REDELIVER -> machine.container.answer(client, step, call);
      default -> machine.sends.call(client, step);
    }
    return Data.named(step.name());
  }

  private Val offsets(LibraryCall call, IntFunction<Val> offset) {
    if (call.argument(0) instanceof Partition one) {
      return offset.apply(one.number());
    }
    Map<Val, Val> found = new LinkedHashMap<>();
    input
        .partitionsIn(call.argument(0))
        .forEach(each -> found.put(each, offset.apply(((Partition) each).number())));
    return Values.map(found);
  }

  private List<Rec> poll(Step step) {
    lastPoll = step.site();
    machine.membership.rejoinIfExpelled();
    if (polls > 0 && machine.program.autoCommit()) {
      machine.commits.commitPositions(step.site(), RunEvent.Detail.AUTOMATICALLY);
    }
    if (polls == 1 && machine.strikes(new Fault(Fault.Kind.WAKEUP, step, 0, ""))) {
      machine.log(RunEvent.Kind.STOPPED, step.site(), 0);
      wokenUp = true;
    }
    if (wokenUp) {
      wokenUp = false;
      throw new Thrown(Failure.of("WakeupException"));
    } else if (polls == 1
        && machine.membership.isInGroup()
        && machine.strikes(new Fault(Fault.Kind.REBALANCE, step, 0, ""))) {
      machine.log(RunEvent.Kind.REBALANCED, step.site(), 0);
      machine.membership.revoke(step.site(), RunEvent.Detail.AUTOMATICALLY);
    }
    machine.membership.join();
    List<Rec> records = fetch(step.site());
    delivers(records, step.site());
    return records;
  }

  /**
   * A poll outside the loop gets records unless its timeout is zero. The run of a single record
   * keeps that record for the loop, since it has to show what the loop does with it.
   */
  private List<Rec> strayPoll(Step step, LibraryCall call) {
    if (!input.equals(Input.SINGLE) && !isZero(call.op().arguments().get(0))) {
      return poll(step);
    }
    machine.membership.join();
    return List.of();
  }

  private static boolean isZero(Op timeout) {
    return timeout instanceof Op.Call made
        ? made.arguments().size() == 1 && isZero(made.arguments().get(0))
        : timeout instanceof Op.Constant constant
            && LibraryName.ZERO_DURATION.matches(String.valueOf(constant.value()));
  }

  /** Returns the next records, or ends the run once a few polls have had none. */
  List<Rec> fetch(Site poll) {
    lastPoll = poll;
    machine.run.traits.add(Run.Trait.POLLS);
    machine.scheduler.passTime();
    boolean first = polls++ == 0 && !machine.scenario.restart();
    List<Rec> records = machine.positions.available(first ? input.firstPoll() : Integer.MAX_VALUE);
    emptyPolls = records.isEmpty() ? emptyPolls + 1 : 0;
    if (emptyPolls > (machine.positions.isPaused() ? 3 : 1) || polls > MOST_POLLS) {
      throw new Halt(polls > MOST_POLLS ? Run.End.STUCK : Run.End.IDLE);
    }
    machine.positions.advance(records);
    return records;
  }

  void delivers(List<Rec> records, Site site) {
    machine.loadedRows.noteDelivery(setOf(records));
    machine.stores.noteDelivery(setOf(records));
    deliveries++;
    if (!records.isEmpty()) {
      machine.log(RunEvent.Kind.DELIVERED, site, setOf(records));
    }
  }

  static int setOf(List<Rec> records) {
    return records.stream().mapToInt(each -> 1 << each.index()).sum();
  }
}
