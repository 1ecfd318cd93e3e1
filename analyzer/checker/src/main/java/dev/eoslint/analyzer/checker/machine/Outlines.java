package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.program.Outline;
import dev.eoslint.analyzer.checker.value.Aggregate;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Val;
import java.util.List;

/**
 * Decides whether the simulator can save time by running a method's summary, its {@link Outline},
 * in place of its body. It cannot if the call passes something that the search knows exactly: a
 * buffer, flag, future, function, offset, failure, a new status or the answer of a duplicate check.
 */
final class Outlines {

  private static final int EXACT = Data.ANSWER | Data.SIGNAL | Data.COPY | Data.RANDOM | Data.BULK;
  private static final int DEEPEST = 4;

  private Outlines() {}

  /**
   * Returns whether nothing is lost by running the outline.
   *
   * @param operands the arguments, and the receiver if there is one
   */
  static boolean fits(Outline outline, List<Val> operands, Machine machine) {
    if (outline.always()) {
      return true;
    } else if (machine.scenario.notesOutputs() && (outline.changes() || outline.creates())) {
      return false;
    }
    for (Val operand : operands) {
      if (!isPlain(operand, outline, machine)) {
        return false;
      }
    }
    // In a handler, a change of the record's data may be how the failure is stored.
    boolean inHandler = machine.thread.handlers > 0;

    int records = Data.of("", operands).records();
    return records == 0
        ? !outline.creates()
        : Integer.bitCount(records) == 1 && !(inHandler && outline.changes());
  }

  /**
   * The search for what is no data ends at the first find, so it comes before the walk over all
   * that an object holds.
   */
  private static boolean isPlain(Val operand, Outline outline, Machine machine) {
    // The result may hold a record that it is given, and be asked for its offset later.
    boolean keepsRecords = machine.program.code().usesOffsets();
    return operand instanceof Val.Composite
        ? !outline.changes()
            && !machine.heap.carriesStatus(operand)
            && isData(operand, keepsRecords, DEEPEST)
            && Data.of("", operand).records() != 0
        : !(operand.equals(Val.NULL) || operand.equals(Val.TRUE) || operand.equals(Val.FALSE))
            && isData(operand, keepsRecords, DEEPEST);
  }

  static boolean isData(Val value) {
    return isData(value, true, DEEPEST);
  }

  private static boolean isData(Val value, boolean keepsRecords, int depth) {
    // A buffer must run alike whether it holds one record or several, as their runs are compared.
    if (value instanceof Instance || value instanceof Aggregate) {
      for (Val part : Val.partsOf(value)) {
        if (depth == 0 || !isData(part, keepsRecords, depth - 1)) {
          return false;
        }
      }
      return value instanceof Instance || Data.of("", value).records() == 0;
    }
    return (value instanceof Data data && !data.is(EXACT))
        || (value instanceof Val.Rec && !keepsRecords)
        || value instanceof Val.Literal
        || (value instanceof Val.Num number && number.origin() == Val.Origin.CONSTANT);
  }
}
