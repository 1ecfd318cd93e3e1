package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.dispatch.EvaluatedCall;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.SwitchedOffCall;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;

/**
 * Leaves the beans that the configuration does not select out of a call, and says which they are.
 */
record SwitchedOffBeans(Interpreter interpreter) {

  /**
   * Returns those of {@code running} that may be switched on. Code for Kafka counts as such until a
   * setting switches it off, since it is what the user wants to have checked.
   */
  List<TypeSymbol> without(
      TypeSymbol declared, List<TypeSymbol> running, EvaluatedCall call, ExecutionContext at) {
    List<TypeSymbol> unselected =
        running.size() < 2
            ? List.of()
            : interpreter.framework().unselected(running, at.frame()).stream()
                .filter(type -> !interpreter.relevance().leadsToClient(type))
                .toList();
    List<TypeSymbol> selected =
        running.stream().filter(type -> !unselected.contains(type)).toList();
    boolean stubbed = areStubs(selected);
    for (TypeSymbol type : interpreter.callTargets().neverCreated(declared)) {
      note(type, stubbed, call, at);
    }
    if (stubbed) {
      return running;
    }
    for (TypeSymbol type : unselected) {
      // An application that has Kafka transactions is taken to use its bean for Kafka.
      note(type, selected.stream().noneMatch(interpreter.relevance()::leadsToClient), call, at);
    }
    return selected;
  }

  /** Settings that select nothing but a mock are not those of production. */
  static boolean areStubs(List<TypeSymbol> beans) {
    return !beans.isEmpty()
        && beans.stream().allMatch(type -> Guess.STUB_TYPE.matches(type.declaration().name()));
  }

  private void note(
      TypeSymbol type, boolean mayBeSelected, EvaluatedCall call, ExecutionContext at) {
    SwitchedOffCall off =
        new SwitchedOffCall(
            placeOf(type, call, at),
            type.displayName() + "." + call.name(),
            mayBeSelected && !areStubs(List.of(type)));
    interpreter
        .semantics()
        .switchedOff(
            off, interpreter.callTargets().choose(type, call, at.state()), at.state(), at.frame());
  }

  private Site placeOf(TypeSymbol type, EvaluatedCall call, ExecutionContext at) {
    return interpreter
        .callTargets()
        .choose(type, call, at.state())
        .filter(method -> method.owner().equals(type))
        .map(method -> method.declaration().nameSite())
        .orElseGet(call::site);
  }
}
