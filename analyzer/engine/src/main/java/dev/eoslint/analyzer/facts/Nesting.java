package dev.eoslint.analyzer.facts;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.CallStack;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.stream.Stream;

/**
 * The code that belongs to an outer transaction but not to an inner one.
 *
 * @param outer the annotation or call that opens the outer transaction
 * @param calls the calls that lead from there to the inner one, whose begin is the last
 * @param frame any frame inside both
 */
public record Nesting(Site outer, List<Site> calls, Frame frame) {

  /** Each of the two is given as its begin, and the calls that lead to that. */
  public static Nesting between(
      Site outer, List<CallStep> toOuter, Site inner, List<CallStep> toInner, Frame frame) {
    Stream<Site> calls = toInner.stream().skip(toOuter.size()).map(CallStep::site);
    return new Nesting(outer, Stream.concat(calls, Stream.of(inner)).toList(), frame);
  }

  /** Returns the statements that run in the outer transaction and hold the inner one. */
  public Stream<CallStack.Enclosing> statements() {
    return CallStack.around(calls.get(calls.size() - 1), frame).stream()
        .filter(level -> calls.contains(level.call()) && !level.statement().site().contains(outer));
  }

  /** Returns whether a loop runs the inner transaction several times in the outer one. */
  public boolean repeats() {
    return frame.loops().stream()
        .anyMatch(loop -> !loop.contains(outer) && calls.stream().anyMatch(loop::contains));
  }

  /** Returns whether a failure of the inner transaction may not reach the end of the outer one. */
  public boolean mayEndFailure() {
    return statements().anyMatch(level -> catches(level) || isRunByOtherCode(level));
  }

  private static boolean catches(CallStack.Enclosing level) {
    return level.recoveringHandlers().findAny().isPresent();
  }

  /** A library that is given the code as a function, such as a RetryTemplate, may run it again. */
  private static boolean isRunByOtherCode(CallStack.Enclosing level) {
    return TreeWalk.find(Expression.Call.class, level.statement())
        .filter(call -> !call.name().equals("forEach"))
        .flatMap(call -> call.arguments().stream())
        .filter(each -> each.isFunction())
        .anyMatch(function -> function.site().contains(level.call()));
  }
}
