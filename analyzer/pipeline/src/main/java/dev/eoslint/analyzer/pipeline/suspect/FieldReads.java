package dev.eoslint.analyzer.pipeline.suspect;

import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol.FieldSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import dev.eoslint.analyzer.symbols.VariableSymbol;
import java.util.List;
import java.util.stream.Stream;

/**
 * The code that gets at the object in a field: by its name, with a getter, or through a local
 * variable.
 */
record FieldReads(FieldSymbol field, List<MethodSymbol> getters) {

  FieldReads(FieldSymbol field) {
    this(
        field,
        field
            .owner()
            .declaredMethods(
                it -> it.returnType().simpleName().equals(field.declaration().type().simpleName()))
            .filter(it -> it.mayUse(field))
            .toList());
  }

  List<MethodSymbol> users() {
    return Stream.concat(
            field
                .owner()
                .possibleUsersOf(field.declaration().name())
                .filter(it -> it.mayUse(field)),
            getters.stream().flatMap(Buffers::callersOf))
        .distinct()
        .toList();
  }

  boolean include(TypedExpression code) {
    TypedExpression value = code.local().flatMap(VariableSymbol::initializer).orElse(code);
    return value.mayName(field) || getters.stream().anyMatch(value::mayCall);
  }
}
