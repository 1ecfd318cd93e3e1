package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.checker.value.Data;
import dev.eoslint.analyzer.checker.value.Ingredient;
import dev.eoslint.analyzer.checker.value.Val;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a simulated run has given to one send.
 *
 * @param constants the literals, classes and decided answers that are seen in its last argument, by
 *     the fields that lead to them
 * @param ingredients the leaves of all that has flowed into it
 */
public record Output(Step send, Map<String, Object> constants, Set<Ingredient> ingredients) {

  private static final int DEEPEST = 3;

  /** Notes a send in a run that a redelivery may be compared with. */
  static void note(Step send, List<Val> arguments, Machine machine) {
    if (!machine.scenario.notesOutputs()) {
      return;
    }
    Map<String, Object> constants = new HashMap<>();
    if (!arguments.isEmpty()) {
      addConstants("", arguments.get(arguments.size() - 1), DEEPEST, constants);
    }
    Data all = Data.of("", arguments.stream().filter(each -> !(each instanceof Closure)).toList());
    List<Val> assigned = new ArrayList<>();
    Set<Ingredient> ingredients = leavesOf(all);
    for (Ingredient each : ingredients) {
      if (each instanceof Ingredient.Row row) {
        assigned.addAll(machine.loadedRows.columnsAt(new Durable.Key(row.store(), 0)).values());
      }
    }
    if ((all.fields() & Data.WHOLE) != 0) {
      assigned.addAll(machine.heap.assignedToRecord());
    }
    ingredients.addAll(leavesOf(Data.of("", assigned).calculated()));
    machine.run.outputs.add(new Output(send, constants, ingredients));
  }

  /** Returns the literals that have flowed into a value. */
  static Set<Ingredient> constantsIn(Data value) {
    Set<Ingredient> leaves = leavesOf(value);
    leaves.removeIf(each -> !(each instanceof Val.Literal));
    return leaves;
  }

  private static void addConstants(String path, Val value, int depth, Map<String, Object> found) {
    if (value instanceof Instance object) {
      found.put(path, object.type());
      if (depth > 0) {
        object.fields.forEach(
            (field, part) -> addConstants(path + "." + field.name(), part, depth - 1, found));
      }
    } else if ((value instanceof Val.Literal && !value.equals(Val.NULL))
        || (value instanceof Val.Num number && number.origin() == Val.Origin.CONSTANT)) {
      found.put(path, value);
    } else if (value instanceof Data answer
        && answer.is(Data.ANSWER)
        && answer.madeOf() instanceof Ingredient.Answer decided) {
      found.put(path, decided);
    }
  }

  /**
   * Returns the leaves of a value's ingredients, without the columns that only go into a
   * calculation.
   */
  private static Set<Ingredient> leavesOf(Data value) {
    Set<Ingredient> leaves = new HashSet<>();
    Set<Ingredient> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    Deque<Ingredient> plain = new ArrayDeque<>();
    Deque<Ingredient> calculated = new ArrayDeque<>();
    if (value.madeOf() != null) {
      plain.push(value.madeOf());
    }
    while (!plain.isEmpty() || !calculated.isEmpty()) {
      boolean direct = !plain.isEmpty();
      Deque<Ingredient> open = direct ? plain : calculated;
      Ingredient next = open.pop();
      if (!seen.add(next)) {
        continue;
      }
      if (next instanceof Ingredient.Both both) {
        open.push(both.one());
        open.push(both.other());
      } else if (next instanceof Ingredient.Calculated result) {
        calculated.push(result.operands());
      } else if (direct || !(next instanceof Ingredient.Column)) {
        leaves.add(next);
      }
    }
    return leaves;
  }
}
