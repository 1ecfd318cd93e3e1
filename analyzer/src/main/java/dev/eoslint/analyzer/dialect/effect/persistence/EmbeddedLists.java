package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.effect.guard.Check;
import dev.eoslint.analyzer.dialect.effect.guard.Checks;
import dev.eoslint.analyzer.dialect.effect.guard.GuardLedger;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.typestate.PathFact;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Follows the collections in loaded entities, which change in place and without an assignment. */
final class EmbeddedLists {
  /** A list that the code has searched or emptied, so that it may hold no copy. */
  private record Inspected(Check list) implements PathFact {}

  private final GuardLedger ledger;

  /**
   * Whether each collection is a list that is stored in its owner. A set drops a copy, and a
   * relation has rows of its own.
   */
  private final Map<Check, Boolean> keepsCopies = new HashMap<>();

  EmbeddedLists(GuardLedger ledger) {
    this.ledger = ledger;
  }

  void read(Check column, TypeSymbol owner) {
    if (column.kind() == Check.Kind.UNTRACKED) {
      Variable field = owner.field(column.column().orElseThrow()).orElseThrow().declaration();
      keepsCopies.put(
          column,
          field.type().simpleName().equals("List")
              && !field.hasAnnotation("OneToMany")
              && !field.hasAnnotation("ManyToMany"));
    }
  }

  /**
   * Sees a library call, and returns the lists to which it appends without a look at what they
   * hold.
   */
  List<Check> observe(Invocation call) {
    if (keepsCopies.isEmpty() || call.receiver().isEmpty() || call.method().equals("size")) {
      return List.of();
    }
    List<Check> appended = new ArrayList<>();
    for (Check list : Checks.among(call.receiver().get().sources(), call.state())) {
      if (keepsCopies.containsKey(list) && LibraryMethod.CHANGES.has(call.method())) {
        ledger.addChangeInPlace(list);
      }
      if (keepsCopies.getOrDefault(list, false)
          && !call.state().allStatuses(Inspected.class).contains(new Inspected(list))) {
        if (call.method().startsWith("add")) {
          appended.add(list);
        } else {
          call.state().addFact(new Inspected(list));
        }
      }
    }
    return appended;
  }
}
