package dev.eoslint.analyzer.fix;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import java.util.Optional;

/** Makes the offset of a record that of the next one. */
final class OffsetEdits {

  private OffsetEdits() {}

  static Optional<Patch> increment(JavaCode code, Site creation) {
    return code.at(creation, Expression.Creation.class)
        .flatMap(created -> created.arguments().stream().findFirst())
        .map(
            offset ->
                Patch.of(code.append(offset, " + 1"))
                    .riskyIf(
                        !isAlwaysOfRecord(offset, code),
                        "On other paths the value may already be the next offset."));
  }

  private static boolean isAlwaysOfRecord(Expression offset, JavaCode code) {
    if (!(offset instanceof Expression.Name name)) {
      return isOfRecord(offset);
    }
    Optional<Variable> local =
        code.localsAt(name.site()).filter(it -> it.name().equals(name.identifier())).findFirst();
    Optional<Method> method = code.methodAround(name.site());
    if (local.isEmpty() || method.isEmpty()) {
      return false;
    }
    return local.get().initialiser().stream().allMatch(it -> isOfRecord(it) || isNumber(it))
        && code.all(Expression.class)
            .filter(expression -> method.get().site().contains(expression.site()))
            .noneMatch(expression -> computes(expression, name.identifier()));
  }

  /** Returns whether the expression gives the variable anything but the offset of a record. */
  private static boolean computes(Expression expression, String variable) {
    if (expression instanceof Expression.Assignment assignment) {
      return assignment.target().lastName().equals(Optional.of(variable))
          && !(assignment.operator().equals("=") && isOfRecord(assignment.value()));
    }
    return expression instanceof Expression.Unary unary
        && unary.operand().lastName().equals(Optional.of(variable));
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
