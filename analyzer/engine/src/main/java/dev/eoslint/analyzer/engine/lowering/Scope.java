package dev.eoslint.analyzer.engine.lowering;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.TypeName;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The lexical scope and calling context of the code that is being translated for the model checker:
 * its class, call path, local variables and jump targets.
 *
 * @param locals the variables declared so far, with their types; a declaration adds to it
 * @param outliving the variables that are declared outside the innermost for-each loop or lambda
 * @param jumps the labels that a {@code break}, {@code continue} and {@code yield} go to
 */
record Scope(
    TypeSymbol type,
    List<CallStep> path,
    Map<String, Optional<JavaType>> locals,
    Set<String> outliving,
    Jumps jumps) {
  record Jumps(String breaks, String continues, String yields) {}

  static Scope of(TypeSymbol type, List<CallStep> path) {
    return new Scope(type, path, new HashMap<>(), Set.of(), new Jumps("", "", ""));
  }

  Scope nested() {
    return with(jumps);
  }

  Scope with(Jumps others) {
    return new Scope(type, path, new HashMap<>(locals), outliving, others);
  }

  /** Returns the scope of code that runs for each element, or of a lambda. */
  Scope repeated(List<CallStep> under) {
    return new Scope(type, under, new HashMap<>(locals), Set.copyOf(locals.keySet()), jumps);
  }

  void declare(String name) {
    locals.put(name, Optional.empty());
  }

  void declare(Variable variable) {
    Optional<TypeName> written =
        variable.type().isInferred()
            ? variable
                .initialiser()
                .filter(Expression.Creation.class::isInstance)
                .map(creation -> ((Expression.Creation) creation).type())
            : Optional.of(variable.type());
    locals.put(variable.name(), written.map(type::resolve));
  }
}
