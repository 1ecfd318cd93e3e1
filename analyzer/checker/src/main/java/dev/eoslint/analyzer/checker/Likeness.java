package dev.eoslint.analyzer.checker;

import static java.util.stream.Collectors.toSet;

import dev.eoslint.analyzer.checker.machine.Durable;
import dev.eoslint.analyzer.checker.machine.Output;
import dev.eoslint.analyzer.checker.machine.StoredColumns;
import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.checker.value.Ingredient;
import dev.eoslint.analyzer.checker.value.Val;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Whether a send of a retry publishes the same outcome as one of the first run. An outcome is the
 * topic, the classes and constants in the payload, and what it tells of the store. Ids and times
 * may differ.
 */
enum Likeness {
  SAME,
  UNKNOWN,
  DIFFERENT;

  /**
   * Compares two sends.
   *
   * @param stored what the first run has written
   * @param entities the classes that go into the store, and come back from it without their name
   */
  static Likeness of(Output first, Output again, Durable stored, Set<Ingredient> entities) {
    Predicate<Ingredient> telling =
        each ->
            each instanceof Val.Literal
                || (each instanceof Ingredient.Type && !entities.contains(each));
    Set<Ingredient> before = select(first, telling);
    Set<Ingredient> after = select(again, telling);
    if (hasOtherTopic(first, again) || hasOtherConstant(first, again)) {
      return DIFFERENT;
    } else if (!before.containsAll(after) && !after.containsAll(before)) {
      // An undecided choice shows the constants of both its arms.
      return again.ingredients().contains(new Ingredient.Undecided()) ? UNKNOWN : DIFFERENT;
    } else if (tellsEarlierValue(first, again, stored)) {
      // Another send may take that value from where the first run has kept it.
      return first.send().equals(again.send()) || select(again, Likeness::isStored).isEmpty()
          ? DIFFERENT
          : UNKNOWN;
    } else if (first.send().equals(again.send()) && tellsOtherAnswer(first, again)) {
      return again.constants().values().stream().anyMatch(each -> isNewAnswer(each, first))
              || replacesDataWithConstant(first, again)
          ? DIFFERENT
          : UNKNOWN;
    } else if (before.containsAll(after) && !select(again, Likeness::isStored).isEmpty()) {
      // The retry takes from the store what the first run had at hand.
      return SAME;
    } else if (replacesDataWithConstant(first, again)) {
      return DIFFERENT;
    }
    return before.equals(after)
            && topicOf(first).equals(topicOf(again))
            && select(first, Ingredient.Code.class::isInstance)
                .equals(select(again, Ingredient.Code.class::isInstance))
        ? SAME
        : UNKNOWN;
  }

  private static Set<Ingredient> select(Output output, Predicate<Ingredient> kind) {
    return output.ingredients().stream().filter(kind).collect(toSet());
  }

  private static boolean isStored(Ingredient ingredient) {
    return ingredient instanceof Ingredient.Row || ingredient instanceof Ingredient.Column;
  }

  /**
   * Returns whether the payload is made of a query's result, and the retry gets another or none.
   */
  private static boolean tellsOtherAnswer(Output first, Output again) {
    return again.ingredients().stream().anyMatch(each -> isNewAnswer(each, first))
        || (!select(first, Likeness::isStored).isEmpty()
            && select(again, Likeness::isStored).isEmpty());
  }

  private static boolean isNewAnswer(Object part, Output first) {
    return part instanceof Ingredient.Answer answer && !first.ingredients().contains(answer);
  }

  private static boolean hasOtherTopic(Output first, Output again) {
    return !topicOf(first).isEmpty()
        && !topicOf(again).isEmpty()
        && !topicOf(first).equals(topicOf(again));
  }

  private static String topicOf(Output output) {
    return output.send().action() instanceof Step.Send send ? send.topic() : "";
  }

  private static boolean hasOtherConstant(Output first, Output again) {
    return first.constants().entrySet().stream()
        .anyMatch(field ->
            !again
                .constants()
                .getOrDefault(field.getKey(), field.getValue())
                .equals(field.getValue()));
  }

  /** Returns whether the first run sends what a column held before it was overwritten. */
  private static boolean tellsEarlierValue(Output first, Output again, Durable stored) {
    return first.ingredients().stream()
        .anyMatch(each ->
            each instanceof Ingredient.Column column
                && !again.ingredients().contains(column)
                && StoredColumns.hasSet(column.store(), column.name(), stored));
  }

  /** Returns whether the retry's payload shows a constant that has no part in the first one. */
  private static boolean replacesDataWithConstant(Output first, Output again) {
    return again.constants().values().stream()
        .anyMatch(
            constant -> constant instanceof Val.Literal && !first.ingredients().contains(constant));
  }
}
