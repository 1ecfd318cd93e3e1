package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.List;
import java.util.stream.Stream;

/**
 * Tells from syntax whether the tasks of a loop may each call another object. The interpreter lets
 * one object stand for all unknown ones of a class, so it cannot tell.
 *
 * @param starter the loop or the call that starts the tasks
 * @param method the method around it
 */
record TaskReceivers(Site starter, MethodSymbol method, Frame frame) {

  /**
   * Returns whether a call on the way is made on an object that differs from task to task, or a
   * task is created with one.
   *
   * @param levels the statements of the task that are being executed
   */
  boolean mayDiffer(List<CallStack.Enclosing> levels) {
    Stream<TypedExpression> receivers =
        levels.stream()
            .flatMap(level ->
                level
                    .method()
                    .partsOf(Expression.Call.class)
                    .filter(call -> call.expression().site().equals(level.call())))
            .flatMap(call -> call.receiver().stream());
    Stream<TypedExpression> given =
        method
            .partsOf(Expression.Creation.class)
            .filter(creation -> starter.contains(creation.expression().site()))
            .flatMap(TypedExpression::arguments)
            .filter(this::isOfEnteredClass);
    return Stream.concat(receivers, given).anyMatch(this::differs);
  }

  private boolean isOfEnteredClass(TypedExpression value) {
    return value.likelyType().flatMap(JavaType::symbol).stream()
        .anyMatch(type ->
            frame.entered().stream().anyMatch(each -> each.owner().lineage().contains(type)));
  }

  /** Returns whether the value is the loop's element, or one that a library hands to each task. */
  private boolean differs(TypedExpression value) {
    Expression origin = Indirections.originOf(value.expression(), value.in(), frame);
    TypedExpression typed = Syntax.typed(origin, frame);
    if (origin instanceof Expression.Call) {
      return typed.callees().found().isEmpty() && isEvaluatedByEach(origin.site());
    }
    return typed.local().filter(local -> starter.contains(local.declaration().site())).isPresent();
  }

  private boolean isEvaluatedByEach(Site code) {
    return starter.contains(code)
        || frame.entered().stream()
            .dropWhile(each -> !each.equals(method))
            .skip(1)
            .anyMatch(each -> each.declaration().site().contains(code));
  }
}
