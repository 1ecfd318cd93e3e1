package dev.eoslint.analyzer.dialect.kafka.transaction;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.CallStack;
import dev.eoslint.analyzer.engine.query.ChangedVariables;
import dev.eoslint.analyzer.engine.query.ConditionInputs;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.stream.Stream;

/**
 * Finds a begin that a flag guards, as in {@code if (!open) { begin(); open = true; }}. Such code
 * is made to go on with a transaction that an earlier call has left open.
 */
final class LazyBegins {
  private LazyBegins() {}

  static boolean isOne(Site begin, Frame frame) {
    return CallStack.around(begin, frame).stream()
        .anyMatch(level -> guards(level).anyMatch(test -> isSetThere(test, level, frame)));
  }

  /** Returns the level itself if it is a test, or the early exits of a block before the call. */
  private static Stream<Statement.If> guards(CallStack.Enclosing level) {
    if (level.statement() instanceof Statement.Block block) {
      return block.statements().stream()
          .takeWhile(each -> !each.site().contains(level.call()))
          .flatMap(each -> each instanceof Statement.If test ? Stream.of(test) : Stream.empty())
          .filter(test -> TreeWalk.find(Statement.Return.class, test).findAny().isPresent());
    }
    return level.statement() instanceof Statement.If test ? Stream.of(test) : Stream.empty();
  }

  private static boolean isSetThere(Statement.If test, CallStack.Enclosing level, Frame frame) {
    TypeSymbol type = level.method().owner();
    return ConditionInputs.of(test.condition(), frame, type)
        .readsOwnState(ChangedVariables.in(level.statement(), type));
  }
}
