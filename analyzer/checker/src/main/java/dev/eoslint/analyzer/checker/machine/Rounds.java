package dev.eoslint.analyzer.checker.machine;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.eoslint.analyzer.checker.library.LibraryCall;
import dev.eoslint.analyzer.checker.program.Container;
import dev.eoslint.analyzer.checker.program.Op;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.PendingResult;
import dev.eoslint.analyzer.checker.value.Val;
import dev.eoslint.analyzer.model.Site;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Tracks which record each iteration of a simulated loop is for, so that its sends and writes count
 * for that record. A loop over rows, or over a list in a record, runs one iteration that stands for
 * many. A wait for the last send would then seem to be one for all, so this class notes that case
 * too.
 */
final class Rounds {
  private final Machine machine;

  /** The sends made in a loop of which one round stands for any number of rounds. */
  private final Set<PendingResult> sends = new HashSet<>();

  /** The variables in which a finished loop has left such a send. */
  private final Map<String, LeftOver> leftOver = new HashMap<>();

  private record LeftOver(Activation owner, Site loop) {}

  Rounds(Machine machine) {
    this.machine = machine;
  }

  @CanIgnoreReturnValue
  Val forElement(Val element, Supplier<Val> code) {
    SimulatedThread thread = machine.thread;
    int outer = thread.records;
    boolean outerStandsForMany = thread.standsForMany;
    boolean outerIsOverParts = thread.isInLoopOverParts;
    Data own = element instanceof Data data ? data : Data.of("", element);
    thread.records = own.records() == 0 ? outer : own.records();
    thread.isInLoopOverParts = (own.fields() & Data.ELEMENT) != 0;
    thread.standsForMany |= own.is(Data.ANSWER) || thread.isInLoopOverParts;
    try {
      return code.get();
    } finally {
      thread.records = outer;
      thread.standsForMany = outerStandsForMany;
      thread.isInLoopOverParts = outerIsOverParts;
    }
  }

  /** Runs a round that is for whichever record it takes from the batch, as by an index. */
  void forTakenRecord(Runnable body) {
    SimulatedThread thread = machine.thread;
    if (thread.records != 0 || machine.program.container().filter(Container::batch).isEmpty()) {
      body.run();
      return;
    }
    boolean outer = thread.takesRecord;
    thread.takesRecord = true;
    try {
      body.run();
    } finally {
      thread.takesRecord = outer;
      thread.records = 0;
    }
  }

  /** Notes that a loop goes on after the round whose events begin at {@code start}. */
  void noteGoesOn(Val element, int start) {
    List<RunEvent> round = machine.run.events.subList(start, machine.run.events.size());
    if (element instanceof Data row
        && row.is(Data.ANSWER)
        && round.stream().anyMatch(event -> event.kind() == RunEvent.Kind.FAILED)
        && round.stream().noneMatch(event -> event.kind() == RunEvent.Kind.DONE)) {
      round.stream()
          .filter(event -> event.kind() == RunEvent.Kind.HANDLED)
          .forEach(handled -> machine.run.failedRound = handled.site());
    }
  }

  void noteSend(PendingResult send) {
    if (machine.thread.standsForMany) {
      sends.add(send);
    }
  }

  /** Notes what a call of a library has returned, which may be an element of a list. */
  void noteResult(LibraryCall call, Val result) {
    if (result instanceof Val.Rec record
        && machine.thread.takesRecord
        && machine.thread.records == 0
        && takesNext(call.op())) {
      machine.thread.records = 1 << record.index();
    } else if (result instanceof PendingResult send && sends.contains(send) && takesLast(call)) {
      lastOnly(send, call.op().site());
    }
  }

  private static boolean takesNext(Op.Call call) {
    return call.method().equals("next")
        || (call.method().equals("get")
            && call.arguments().stream().anyMatch(Op.Local.class::isInstance));
  }

  private static boolean takesLast(LibraryCall call) {
    return Set.of("getLast", "peekLast", "last").contains(call.method())
        || (call.method().equals("get")
            && call.argument(0) instanceof Val.Num index
            && index.origin() == Val.Origin.SIZE);
  }

  void noteEnd(Op.Each loop, Activation at) {
    if (!sends.isEmpty()) {
      at.variables.forEach((name, value) -> {
        if (value instanceof PendingResult send && sends.contains(send)) {
          leftOver.put(name, new LeftOver(at, loop.site()));
        }
      });
    }
  }

  void noteAssignment(String variable) {
    leftOver.remove(variable);
  }

  void noteRead(String variable, PendingResult value, Activation at) {
    LeftOver left = leftOver.get(variable);
    if (left != null && left.owner().equals(at)) {
      lastOnly(value, left.loop());
    }
  }

  private void lastOnly(PendingResult send, Site site) {
    if (!send.isDone() && !machine.thread.standsForMany) {
      machine.doubt(site, Run.Doubt.LAST_SEND_ONLY);
    }
  }
}
