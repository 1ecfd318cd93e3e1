package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.exception.Exits;
import dev.eoslint.analyzer.engine.query.StaticAssignments;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Runs the startup code that publishes settings in a static field. An entry point reads the field
 * without calling that code, but the application cannot work unless it has run before.
 */
final class StaticSettings {
  private static final Set<String> MAPS = Set.of("Properties", "Map", "HashMap");
  private static final Set<String> VALUES = Set.of("String", "Boolean", "boolean");

  private final Interpreter interpreter;
  private final Map<FieldSymbol, Boolean> ofBeans = new HashMap<>();
  private final Set<MethodSymbol> loading = new HashSet<>();

  StaticSettings(Interpreter interpreter) {
    this.interpreter = interpreter;
  }

  /** Returns whether a bean sets {@code field} as it starts, and nothing does later. */
  boolean isSetByBean(FieldSymbol field) {
    String type = field.declaration().type().simpleName();
    return (MAPS.contains(type) || (VALUES.contains(type) && !field.declaration().isFinal()))
        && ofBeans.computeIfAbsent(field, interpreter.laterChanges().writes()::isSetByContainer);
  }

  /** Runs that code for a field that has just got its initial value. */
  void publish(FieldSymbol field, ExecutionContext at) {
    if (isSetByBean(field)) {
      interpreter.symbolicInputs().singleton(field.owner(), at.state());
    } else if (isMap(field.declaration())
        || (field.type().is(field.owner().qualifiedName())
            && field.owner().declaration().fields().stream().anyMatch(StaticSettings::isMap))) {
      interpreter
          .laterChanges()
          .writes()
          .loaderOf(field)
          .filter(loader ->
              StaticAssignments.blocksUsing(field).isEmpty()
                  && !at.frame().entered().contains(loader)
                  && !interpreter.relevance().leadsToClient(loader))
          .ifPresent(loader -> load(loader, at));
    }
  }

  private static boolean isMap(Variable field) {
    return MAPS.contains(field.type().simpleName());
  }

  private void load(MethodSymbol loader, ExecutionContext at) {
    if (loading.add(loader)) {
      try {
        AbstractValue none = new AbstractValue.Null();
        interpreter
            .methodRuns()
            .invoke(
                loader,
                none,
                List.of(),
                loader.declaration().nameSite(),
                new ExecutionContext(
                    at.state(), Frame.startup(loader.owner(), none), Exits.uncaught()));
      } finally {
        loading.remove(loader);
      }
    }
  }
}
