package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.FieldChanges;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.symbols.ConstantTexts;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import java.util.List;
import java.util.Optional;

/**
 * Works out what stays known of the settings in a field. A method that puts a client id there
 * leaves the other keys alone.
 */
record LaterPuts(FieldChanges changes, List<LibrarySemantics> semantics) {
  /** Returns {@code map} after any of the methods that change {@code field} may have run. */
  ConfigMap appliedTo(ConfigMap map, FieldSymbol field) {
    Optional<List<Expression>> keys =
        map.entries().containsKey("bootstrap.servers")
            ? changes.laterKeys(field)
            : Optional.empty();
    if (keys.isEmpty()) {
      return map.overwritten();
    }
    ConfigMap changed = map;
    for (Expression key : keys.get()) {
      String name =
          ConstantTexts.of(key, field.owner())
              .or(() -> libraryConstant(key, field.owner()))
              .orElse(null);
      if (name == null) {
        return map.overwritten();
      }
      changed =
          changed.with(name, new ConfigMap.Entry(AbstractValue.opaque(), key.site(), name, true));
    }
    return changed;
  }

  private Optional<String> libraryConstant(Expression key, TypeSymbol scope) {
    if (!(key instanceof Expression.Select select)) {
      return Optional.empty();
    }
    Optional<JavaType> owner = select.scope().dottedName().flatMap(scope::resolveName);
    return semantics.stream()
        .flatMap(library ->
            owner
                .flatMap(type -> library.constant(type.name(), select.name(), key.site()))
                .stream())
        .findFirst()
        .flatMap(AbstractValue::text);
  }
}
