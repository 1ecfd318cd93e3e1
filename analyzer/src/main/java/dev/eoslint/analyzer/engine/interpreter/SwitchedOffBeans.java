package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.dispatch.EvaluatedCall;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.SwitchedOffCall;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.List;
import java.util.stream.Stream;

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
    Stream.concat(unselected.stream(), interpreter.callTargets().neverCreated(declared).stream())
        .map(
            type ->
                new SwitchedOffCall(
                    placeOf(type, call, at), type.displayName() + "." + call.name()))
        .forEach(off -> interpreter.semantics().switchedOff(off, at.state(), at.frame()));
    return running.stream().filter(type -> !unselected.contains(type)).toList();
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
