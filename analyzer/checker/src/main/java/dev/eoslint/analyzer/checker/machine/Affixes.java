package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Ingredient;
import dev.eoslint.analyzer.checker.value.Val;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.TreeSet;

/**
 * Tells keys apart by the constant texts around their data, as {@code "done-" + id} from {@code
 * id}.
 */
final class Affixes {
  /**
   * Stands for texts that are lost, or that belong to a statement or a pattern and not to a key.
   */
  private static final String ANY = "*";

  private static final String SEPARATORS = "-_:./#|@";

  private Affixes() {}

  /** Returns the result of joining two values, of which one is a constant text. */
  static Data joined(Data result, Val left, Val right) {
    String texts = textOf(left) + textOf(right);
    boolean ofKey =
        texts
            .chars()
            .allMatch(each -> Character.isLetterOrDigit(each) || SEPARATORS.indexOf(each) >= 0);
    return result.with(Data.AFFIXED).adding(new Ingredient.Affix(ofKey ? texts : ANY));
  }

  private static String textOf(Val operand) {
    return operand instanceof Val.Literal literal
        ? String.valueOf(literal.value())
        : String.join("", of(Data.of("", operand)));
  }

  /** Returns the texts of each joined value that has flowed into {@code data}. */
  static Set<String> of(Data data) {
    if (!data.is(Data.AFFIXED)) {
      return Set.of();
    }
    Set<String> found = new TreeSet<>();
    Set<Ingredient> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    Deque<Ingredient> open = new ArrayDeque<>();
    if (data.madeOf() != null) {
      open.add(data.madeOf());
    }
    while (!open.isEmpty()) {
      if (open.pop() instanceof Ingredient.Both both && seen.add(both)) {
        if (both.other() instanceof Ingredient.Affix affix) {
          // It includes the texts of the values that it was joined from.
          found.add(affix.texts());
        } else {
          open.push(both.one());
          open.push(both.other());
        }
      }
    }
    return found.isEmpty() ? Set.of(ANY) : found;
  }

  /** Returns whether a key with these texts may be one of the values that have the others. */
  static boolean mayAgree(Set<String> key, Set<String> stored) {
    if (key.isEmpty() || stored.isEmpty()) {
      return key.equals(stored);
    }
    return key.contains(ANY) || stored.contains(ANY) || !Collections.disjoint(key, stored);
  }
}
