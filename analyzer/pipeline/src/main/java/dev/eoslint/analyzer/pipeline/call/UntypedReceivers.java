package dev.eoslint.analyzer.pipeline.call;

import dev.eoslint.analyzer.dialect.effect.call.OperationName;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Selection;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.UnfollowedCall;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.symbols.JavaType;

/** Tells when a call on an object of unknown type must not be cleared by the name of its method. */
final class UntypedReceivers {

  private UntypedReceivers() {}

  /** Returns whether the receiver may be a handler, mapper or client whose type was lost. */
  static boolean mayDoWork(UnfollowedCall call) {
    return call.type().stream().allMatch(JavaType::isVague)
        && call.receiver().isPresent()
        && (mayBeHandler(call, call.receiver().get()) || mayBeMapper(call));
  }

  /**
   * Returns whether a call hands something to an object from generic code or from a lookup, or to a
   * method that reflection has found.
   */
  private static boolean mayBeHandler(UnfollowedCall call, AbstractValue receiver) {
    String method = call.method();
    if (call.arguments().isEmpty() || Guess.SETTING_METHOD.matches(method)) {
      return false;
    }
    return receiver.typeIfOpaque().filter(JavaType::isVague).isPresent()
        || (Syntax.isDropped(call.site(), call.frame())
            && !Guess.CONTAINER_METHOD.matches(method)
            && !Guess.CONTAINER_WRITE.matches(method)
            && (isSelected(receiver) || method.equals("invoke")));
  }

  /** Returns false for the elements of a record's own lists, which are data. */
  private static boolean isSelected(AbstractValue receiver) {
    return !receiver.selection().equals(Selection.UNSEEN)
        && !(receiver.selection().equals(Selection.EACH) && !receiver.sources().isEmpty());
  }

  /**
   * Returns whether a call that is made for its effect goes to a variable without a written type,
   * or to the result of a lookup by class. {@code target.add(row)} fits a mapper as well as a list.
   */
  private static boolean mayBeMapper(UnfollowedCall call) {
    return OperationName.of(call.method()).mayAdd()
        && Syntax.isDropped(call.site(), call.frame())
        && Syntax.receiverAt(call.site(), call.frame())
            .filter(receiver ->
                receiver.arguments().stream().anyMatch(Expression.ClassLiteral.class::isInstance)
                    || Syntax.typed(receiver, call.frame())
                        .local()
                        .filter(local -> local.declaration().type().isInferred())
                        .isPresent())
            .isPresent();
  }
}
