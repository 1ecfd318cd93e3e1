package dev.eoslint.analyzer.fix;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.LocalSymbol;
import dev.eoslint.analyzer.symbols.StepBack;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.List;
import java.util.Optional;

/** Makes the offset of a record that of the next one. */
final class OffsetEdits {

  private OffsetEdits() {}

  static Optional<Patch> increment(JavaCode code, Site creation) {
    return code.at(creation, Expression.Creation.class)
        .flatMap(created -> created.arguments().stream().findFirst())
        .map(offset ->
            Patch.of(code.append(offset, " + 1"))
                .riskyIf(
                    !isAlwaysOfRecord(offset, code),
                    "On other paths the value may already be the next offset."));
  }

  /**
   * Returns whether a value is a record's offset, or a local variable that only gets those after
   * its first number.
   */
  private static boolean isAlwaysOfRecord(Expression offset, JavaCode code) {
    LocalSymbol local = code.typed(offset).local().orElse(null);
    if (local == null) {
      return isOfRecord(offset);
    }
    List<Expression> values =
        StepBack.toValues(local).stream().map(TypedExpression::expression).toList();
    return local.index() < 0
        && !values.isEmpty()
        && values.stream()
            .allMatch(it ->
                isOfRecord(it)
                    || (isNumber(it) && local.declaration().initialiser().equals(Optional.of(it))));
  }

  private static boolean isOfRecord(Expression expression) {
    return expression instanceof Expression.Call call
        && call.name().equals("offset")
        && call.arguments().isEmpty();
  }

  private static boolean isNumber(Expression expression) {
    return expression instanceof Expression.Literal
        || (expression instanceof Expression.Unary unary && isNumber(unary.operand()));
  }
}
