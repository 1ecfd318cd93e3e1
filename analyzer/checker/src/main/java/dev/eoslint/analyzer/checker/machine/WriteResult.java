package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.program.WriteDetails;
import dev.eoslint.analyzer.checker.program.WriteDetails.Answer;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Ingredient;
import dev.eoslint.analyzer.checker.value.Val;
import java.util.List;
import java.util.Map;

/**
 * Simulates what a write returns, such as a count or MongoDB's {@code UpdateResult}.
 *
 * @param claim whether this is the first time, for the answers that tell that
 * @param operands what the other answers derive from
 * @param again whether its store held something of the record before
 */
record WriteResult(
    String store, Map<String, Answer> answers, Val claim, Data operands, boolean again)
    implements Val.Composite {

  /** Returns the value of the call: its answer, or this if the code has to ask an accessor. */
  Val value() {
    return answers.containsKey(WriteDetails.RESULT) ? answer(WriteDetails.RESULT) : this;
  }

  Val answer(String accessor) {
    Data plain = accessor.isEmpty() ? operands : Data.of(accessor, operands);
    return switch (answers.getOrDefault(accessor, Answer.UNKNOWN)) {
      case SAME -> accessor.isEmpty() ? claim : plain;
      case FIRST_TIME -> claim;
      case OBJECT_THE_FIRST_TIME -> claim instanceof Data row ? row.without(Data.SCALAR) : claim;
      case UNKNOWN -> asSeenAgain(plain);
    };
  }

  @Override
  public Iterable<Val> parts() {
    return List.of(asSeenAgain(operands));
  }

  /** Marks an answer that the first run may have changed, for conditions and for sends alike. */
  private Data asSeenAgain(Data answer) {
    return again ? answer.with(Data.STALE).adding(new Ingredient.Answer(store, false)) : answer;
  }
}
