package dev.eoslint.analyzer.dialect.evident;

import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.symbols.LocalSymbol;
import dev.eoslint.analyzer.symbols.StepBack;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import dev.eoslint.analyzer.symbols.VariableSymbol;
import java.util.List;

/** Says which of the values that the sources give to a variable count as evident. */
final class Assignments {
  private Assignments() {}

  /**
   * Returns the values of a variable other than {@code null}; none if a framework or another class
   * can fill it.
   */
  static List<TypedExpression> allOf(VariableSymbol variable) {
    Variable declared = variable.declaration();
    boolean confined =
        variable instanceof LocalSymbol
            || declared.isFinal()
            || declared.modifiers().contains("private");
    return confined && variable.assignments().complete()
        ? StepBack.toValues(variable).stream()
            .filter(value -> !value.expression().isNull())
            .toList()
        : List.of();
  }

  /**
   * Returns whether another class assigns a static field, so that each program can give it a value
   * of its own.
   */
  static boolean isSetFromOutside(TypeSymbol.FieldSymbol field) {
    return field.declaration().isStatic()
        && !field.declaration().isFinal()
        && field.assignments().stream()
            .anyMatch(change -> !change.in().file().path().equals(field.owner().file().path()));
  }
}
