package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.exception.Exits;
import dev.eoslint.analyzer.engine.query.ArgumentSlice;
import dev.eoslint.analyzer.engine.query.FieldChanges;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.LocalSymbol;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the settings that callers give to code which runs as an entry point of its own. A worker is
 * often made with its {@code Properties} in one place, and started through a list or a framework in
 * another.
 */
final class PassedSettings {
  private static final int MOST_CALLERS = 8;
  private static final int DEEPEST = 4;

  private record Parameter(MethodSymbol method, int index) {}

  private final Interpreter interpreter;
  private final Map<Parameter, Optional<ConfigMap>> known = new HashMap<>();
  private int depth;

  PassedSettings(Interpreter interpreter) {
    this.interpreter = interpreter;
  }

  /** Returns what holds for a parameter in all calls, if each passes the settings of a client. */
  Optional<AbstractValue> of(MethodSymbol method, int index, State state) {
    if (!Relevance.isSettings(method.declaration().parameters().get(index).type())
        || depth == DEEPEST
        || (depth == 0 && !createsClients(method.owner()))) {
      return Optional.empty();
    }
    Parameter parameter = new Parameter(method, index);
    // A parameter that a method passes to itself stays unknown.
    if (known.putIfAbsent(parameter, Optional.empty()) == null) {
      known.put(parameter, joined(ArgumentSlice.of(method, index), state));
    }
    return known.getOrDefault(parameter, Optional.empty()).map(state::reference);
  }

  /**
   * Returns the settings that a method such as {@code init()} leaves in a field that construction
   * has left without any. No client can be made of them before it has run.
   */
  Optional<ConfigMap> in(
      TypeSymbol.FieldSymbol field, AbstractValue self, FieldChanges changes, State state) {
    Variable declared = field.declaration();
    if (!Relevance.isSettings(declared.type())
        || !declared.annotations().isEmpty()
        || depth == DEEPEST
        || field.owner().source().filter(file -> file.matters() && !file.isInLibrary()).isEmpty()
        || interpreter.laterChanges().writes().isLazy(field)
        || state
            .object(self, HeapObject.Instance.class)
            .map(object -> object.fields().get(declared.name()))
            .flatMap(value -> ConfigMap.of(value, state))
            .filter(PassedSettings::isOfClient)
            .isPresent()) {
      return Optional.empty();
    }
    return changes
        .onlyWriterOf(field)
        .flatMap(writer -> ArgumentSlice.ofField(writer, declared.name()))
        .flatMap(slice -> joined(List.of(slice), state));
  }

  private static boolean isOfClient(ConfigMap map) {
    return map.entries().containsKey("bootstrap.servers");
  }

  private boolean createsClients(TypeSymbol type) {
    return Site.libraryOf(type.file().path()).isEmpty()
        && type.find(Expression.Creation.class)
            .anyMatch(
                made -> interpreter.relevance().isClient(JavaType.library(made.type().name())));
  }

  private Optional<ConfigMap> joined(List<ArgumentSlice> slices, State state) {
    depth++;
    try {
      List<ConfigMap> maps =
          interpreter
              .budget()
              .outsideOfCall(() ->
                  slices.stream()
                      .limit(MOST_CALLERS)
                      .map(slice -> run(slice, state.fork()))
                      .takeWhile(Optional::isPresent)
                      .flatMap(Optional::stream)
                      .toList());
      return maps.size() == slices.size()
          ? maps.stream().reduce(ConfigMap::joinedWith)
          : Optional.empty();
    } finally {
      depth--;
    }
  }

  /**
   * An exact run ends at the first client, so the caller's own clients are not made a second time.
   */
  private Optional<ConfigMap> run(ArgumentSlice slice, State state) {
    return interpreter
        .exactRuns()
        .attempt(slice.argument().site(), state, () -> ConfigMap.of(evaluate(slice, state), state))
        .filter(map -> state.isReachable() && isOfClient(map))
        .map(map ->
            (ConfigMap)
                map.mapValues(value ->
                    value.references().isEmpty() && value.sources().isEmpty()
                        ? value
                        : AbstractValue.opaque()));
  }

  private AbstractValue evaluate(ArgumentSlice slice, State state) {
    MethodSymbol caller = slice.caller();
    SymbolicInputs inputs = interpreter.symbolicInputs();
    AbstractValue self =
        caller.declaration().isStatic()
            ? new AbstractValue.Null()
            : interpreter.relevance().leadsToClient(caller.owner())
                    && state.singleton(caller.owner().qualifiedName()).isEmpty()
                ? inputs.withProperties(caller.owner(), state)
                : inputs.singleton(caller.owner(), state);
    Frame frame =
        Frame.root(caller.owner(), Optional.of(caller), self).inScope(new Frame.Startup());
    Map<String, AbstractValue> variables = new HashMap<>();
    caller.locals().stream()
        .map(LocalSymbol::declaration)
        .forEach(each -> variables.put(each.name(), AbstractValue.opaque()));
    List<AbstractValue> given = inputs.parameters(caller, state, frame);
    for (int index = 0; index < given.size(); index++) {
      variables.put(caller.declaration().parameters().get(index).name(), given.get(index));
    }
    state.enter(variables);
    ExecutionContext at = new ExecutionContext(state, frame, Exits.uncaught());
    slice.statements().forEach(statement -> interpreter.statements().execute(statement, at));
    return interpreter.evaluate(slice.argument(), at);
  }
}
