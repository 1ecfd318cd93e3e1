package dev.eoslint.analyzer.checker.machine;

import dev.eoslint.analyzer.checker.program.Slot;
import dev.eoslint.analyzer.checker.value.Ingredient;
import dev.eoslint.analyzer.checker.value.Val;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * An object of one of the project's classes that the simulated program has created, with the values
 * of its fields.
 */
final class Instance implements Val.Composite, Ingredient.Typed {
  final List<String> types;
  final Val outer;
  final Map<String, Val> captured;
  final Map<Slot, Val> fields = new LinkedHashMap<>();
  boolean inConstruction = true;
  private final Run run;

  Instance(List<String> types, Val outer, Map<String, Val> captured, Run run) {
    this.run = run;
    this.types = types;
    this.outer = outer;
    this.captured = captured;
  }

  @Override
  public Ingredient.Type type() {
    return new Ingredient.Type(types.isEmpty() ? "" : types.get(0));
  }

  @Override
  public Iterable<Val> parts() {
    run.fieldsWalked += fields.size();
    return fields.values();
  }
}
