package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.query.ConditionInputs;
import dev.eoslint.analyzer.engine.query.Reporting;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.Witnesses;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import java.util.Set;

/**
 * Marks the current path when a library call may affect control flow in a way that the interpreter
 * does not follow, so that the path is not taken as proof of an error. In a {@code catch} block,
 * {@code ExceptionUtils.rethrow(e)} never returns and {@code stopped.countDown()} ends a loop.
 * Anywhere, {@code checkState(!broken)} is a guard.
 */
record LibraryControlFlow(Relevance relevance) {
  private static final Set<String> PASSIVE =
      Set.of("sleep", "interrupt", "printStackTrace", "log", "format", "valueOf", "<init>");

  void note(Invocation call) {
    if (!Witnesses.existIn(call.state()) || isUnderstood(call)) {
      return;
    }
    if (call.frame().handlesException()) {
      if (takesFailure(call)
          || (!isOnCollection(call) && Syntax.isDropped(call.site(), call.frame()))) {
        Witnesses.unseenReaction(call.state());
      }
    } else if (call.receiver().isEmpty() && Syntax.isDropped(call.site(), call.frame())) {
      Syntax.expressionsAround(call.site(), call.frame()).stream()
          .filter(code -> code instanceof Expression.Call && code.site().equals(call.site()))
          .flatMap(code -> code.arguments().stream().limit(1))
          .forEach(
              test -> Witnesses.asserted(ConditionInputs.of(test, call.frame()), call.state()));
    }
  }

  private boolean isUnderstood(Invocation call) {
    return Reporting.isReport(call.method())
        || PASSIVE.contains(call.method())
        || LibraryMethod.EXITS.has(call.typeName(), call.method())
        || call.type().filter(relevance::isClient).isPresent();
  }

  private static boolean takesFailure(Invocation call) {
    return call.arguments().stream().anyMatch(each -> ExceptionTypes.isCaught(each, call.state()));
  }

  /** A later test of a collection is seen to depend on the handler. */
  private static boolean isOnCollection(Invocation call) {
    return call.method().equals("forEach")
        || (call.typeName().startsWith("java.util.")
            && !call.typeName().startsWith("java.util.concurrent."));
  }
}
