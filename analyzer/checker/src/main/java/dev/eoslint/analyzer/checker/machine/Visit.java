package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.checker.value.Data;

/**
 * A call of a database in a simulated run.
 *
 * @param operands all that it is given
 * @param delivery tells the visits of one delivery from those of a later one
 * @param inLoopOverParts whether it stands for one call per element of a collection in its record
 */
public record Visit(Step step, Data operands, int delivery, boolean inLoopOverParts) {

  /** Returns whether it is made with the same operands for each such element. */
  public boolean ignoresElement() {
    return inLoopOverParts
        && (operands.fields() & Data.ELEMENT) == 0
        && !operands.is(Data.NUMBERED);
  }
}
