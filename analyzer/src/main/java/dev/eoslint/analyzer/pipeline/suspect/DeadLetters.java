package dev.eoslint.analyzer.pipeline.suspect;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.knowledge.names.Guess;
import java.util.List;
import java.util.stream.Stream;

/** Finds code that goes on to dead-letter its record, such as the undoing of earlier writes. */
final class DeadLetters {

  private DeadLetters() {}

  static boolean areAmong(List<Statement> code) {
    return code.stream().flatMap(DeadLetters::callsIn).findAny().isPresent();
  }

  /**
   * Returns whether {@code later} dead-letters a variable of {@code code} after each of its
   * catches.
   */
  static boolean follow(Statement code, List<Statement> later, Scope scope) {
    return later.stream()
        .flatMap(DeadLetters::callsIn)
        .filter(
            call ->
                !jumps(code)
                    && later.stream()
                        .takeWhile(it -> !it.site().contains(call.site()))
                        .noneMatch(DeadLetters::jumps))
        .flatMap(call -> TreeWalk.find(Expression.Name.class, call))
        .filter(name -> scope.locals().getOrDefault(name.identifier(), Operand.UNKNOWN).isData())
        .anyMatch(name -> mentions(code, name));
  }

  private static Stream<Statement> callsIn(Statement code) {
    if (code instanceof Statement.Try attempt) {
      return attempt.body().statements().stream().flatMap(DeadLetters::callsIn);
    }
    return Stream.of(code)
        .filter(
            any ->
                code instanceof Statement.ExpressionStatement only
                    && only.expression() instanceof Expression.Call call
                    && Guess.DEAD_LETTER_METHOD.matches(call.name()));
  }

  static boolean jumps(Statement code) {
    return Stream.of(Statement.Return.class, Statement.Continue.class, Statement.Break.class)
        .anyMatch(form -> CatchBlocks.holds(code, form));
  }

  private static boolean mentions(Statement code, Expression.Name variable) {
    return TreeWalk.find(Expression.Name.class, code)
        .anyMatch(name -> name.identifier().equals(variable.identifier()));
  }
}
