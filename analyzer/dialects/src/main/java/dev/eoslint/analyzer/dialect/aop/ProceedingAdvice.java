package dev.eoslint.analyzer.dialect.aop;

import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;

/** Shows from its syntax how advice around a call proceeds to that call. */
final class ProceedingAdvice {
  private ProceedingAdvice() {}

  /** Returns whether {@code advice} makes the call once, and lets its failure out. */
  static boolean proceedsOnce(MethodSymbol advice) {
    return advice.declaration().body().filter(body -> proceeds(body.statements())).isPresent();
  }

  /** Returns whether every path through {@code code} proceeds once, and lets a failure out. */
  private static boolean proceeds(List<Statement> code) {
    for (int index = 0; index < code.size(); index++) {
      Statement each = code.get(index);
      List<Statement> rest = code.subList(index + 1, code.size());
      if (each instanceof Statement.If early
          && early.whenFalse().isEmpty()
          && endsInReturn(early.whenTrue())
          && proceeds(List.of(early.whenTrue()))) {
        return proceeds(rest);
      } else if (!callsIn(each).isEmpty()) {
        return proceedsIn(each) && rest.stream().allMatch(later -> callsIn(later).isEmpty());
      } else if (returns(each)) {
        return false;
      }
    }
    return false;
  }

  private static boolean proceedsIn(Statement code) {
    if (code instanceof Statement.Block block) {
      return proceeds(block.statements());
    } else if (code instanceof Statement.If choice) {
      return proceedsIn(choice.whenTrue())
          && choice.whenFalse().filter(ProceedingAdvice::proceedsIn).isPresent();
    } else if (code instanceof Statement.Try attempt) {
      return proceedsIn(attempt.body())
          && callsIn(attempt).equals(callsIn(attempt.body()))
          && attempt.handlers().stream().allMatch(handler -> Syntax.alwaysThrows(handler.body()))
          && attempt.finallyBlock().filter(ProceedingAdvice::returns).isEmpty();
    }
    return callsIn(code).size() == 1
        && TreeWalk.find(Statement.class, code).count() == 1
        && TreeWalk.find(Expression.class, code)
            .noneMatch(Expression.Conditional.class::isInstance);
  }

  private static boolean endsInReturn(Statement code) {
    return code instanceof Statement.Block block
        ? block.statements().stream().anyMatch(Statement.Return.class::isInstance)
        : code instanceof Statement.Return;
  }

  private static boolean returns(Statement code) {
    return TreeWalk.find(Statement.class, code).anyMatch(Statement.Return.class::isInstance);
  }

  private static List<Site> callsIn(Statement code) {
    return TreeWalk.find(Expression.class, code)
        .filter(each -> each.isCallOf("proceed"))
        .map(Expression::site)
        .toList();
  }
}
