package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.library.LibraryCall;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Failure;
import dev.eoslint.analyzer.checker.value.Ingredient;
import dev.eoslint.analyzer.checker.value.Thrown;
import dev.eoslint.analyzer.checker.value.Val;
import java.util.HashSet;
import java.util.Set;

/**
 * Simulates what happens when a retry uses a row that it no longer finds, as a getter on {@code
 * null} or {@code get(0)} on an empty list does. Only the runs that are compared with their first
 * run throw here.
 */
final class MissingRows {
  private final Machine machine;

  /**
   * The stores that this run has written, so that a miss there need not be due to the first run.
   */
  private final Set<String> written = new HashSet<>();

  private final Set<Data> gone = new HashSet<>();

  /**
   * Whether an untried condition on stored state has been passed, which may have tested for the
   * row.
   */
  private boolean mayBeTested;

  MissingRows(Machine machine) {
    this.machine = machine;
  }

  void noteWrite(String store) {
    written.add(store);
  }

  void noteUntried(Data condition) {
    mayBeTested |= condition.is(Data.STALE);
  }

  /**
   * Returns the negative answer of a call, marked so that all that derives from it may differ from
   * the first run.
   */
  Data missed(String store, Data answer) {
    Data missed = answer.with(Data.REWRITTEN).madeOf(new Ingredient.Answer(store, false));
    if (machine.scenario.notesOutputs()
        && machine.scenario.restart()
        && !answer.is(Data.SCALAR)
        && !written.contains(store)) {
      gone.add(missed);
    }
    return missed;
  }

  /** Throws if a library call needs a row that is gone, and notes it if the row may be. */
  void check(LibraryCall call) {
    if (!machine.scenario.notesOutputs()) {
      return;
    }
    Val receiver = call.receiver();
    if (receiver == null) {
      switch (call.method()) {
        case "requireNonNull", "checkNotNull" -> use(call.argument(0), "NullPointerException");
        case "notNull", "notEmpty" -> use(call.argument(0), "IllegalArgumentException");
        case "state", "checkState", "isTrue", "checkArgument" -> doubt(call.argument(0));
        default -> {}
      }
    } else if (call.method().equals("orElseThrow")
        || (call.method().equals("get") && call.arguments().isEmpty())) {
      if (receiver instanceof Data row && row.is(Data.STALE) && row.fields() != 0) {
        doubt(row);
      }
    } else if (call.method().equals("getFirst")
        || (call.method().equals("get") && call.argument(0) instanceof Val.Num)) {
      use(receiver, "IndexOutOfBoundsException");
    }
  }

  /** Throws {@code exception} if the value is a row that is gone. */
  void use(Val value, String exception) {
    if (!gone.isEmpty() && value instanceof Data row && gone.contains(row)) {
      if (!mayBeTested && !machine.evaluator.isUncertain()) {
        throw new Thrown(Failure.of(exception));
      }
      machine.decisions.noteUntriedThrow(row);
    }
  }

  /** Notes that the code demands something that is not known to hold. */
  private void doubt(Val demanded) {
    if (demanded instanceof Data data && machine.decisions.settled(data) == null) {
      machine.decisions.noteUntriedThrow(data);
    }
  }
}
