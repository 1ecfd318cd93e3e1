package dev.eoslint.analyzer.engine.entry;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the methods whose loop repeats a {@code poll()} that is made further down the call chain,
 * as in {@code while (running) reader.readBatch();}. It follows the callers of the poll outward, so
 * that the method with the loop becomes an entry point.
 *
 * @param users returns the types whose files may call a method
 */
record PollLoops(ClientCallers callers, Function<MethodSymbol, List<TypeSymbol>> users) {

  /** A poll that so many methods lead to is a library's, whose callers do not tell more. */
  private static final int MOST_METHODS = 100;

  /** Returns the methods with a loop around a call that leads to a poll in one of {@code types}. */
  Set<MethodSymbol> around(List<TypeSymbol> types) {
    Set<MethodSymbol> loops = new LinkedHashSet<>();
    Set<MethodSymbol> seen = new HashSet<>();
    Deque<MethodSymbol> open = new ArrayDeque<>();
    methodsOf(types).filter(this::pollsOnce).forEach(open::add);
    while (!open.isEmpty() && seen.size() < MOST_METHODS) {
      MethodSymbol callee = open.remove();
      if (seen.add(callee)) {
        methodsOf(users.apply(callee))
            .filter(caller -> caller.mayCall(callee))
            .forEach(caller ->
                (repeats(caller, call -> caller.part(call).mayCall(callee)) ? loops : open)
                    .add(caller));
      }
    }
    return loops;
  }

  private static Stream<MethodSymbol> methodsOf(List<TypeSymbol> types) {
    return types.stream()
        .flatMap(type -> type.declaredMethods(method -> method.body().isPresent()));
  }

  private boolean pollsOnce(MethodSymbol method) {
    return callers.contains(method)
        && Mentions.in(method).callees().stream()
            .anyMatch(callee ->
                callee.member().equals("poll")
                    && (callee.type().equals(Mentions.ANY_TYPE)
                        || callers.isClient(JavaType.library(callee.type()))))
        && !repeats(method, call -> call.name().equals("poll"));
  }

  /** The loop of a method that returns the records only retries, or waits for some to arrive. */
  private static boolean repeats(MethodSymbol method, Predicate<Expression.Call> called) {
    if (method.declaration().returnType().simpleName().equals("ConsumerRecords")) {
      return false;
    }
    return method
        .find(Statement.Loop.class)
        .filter(loop -> loop.kind() != Statement.LoopKind.FOR_EACH)
        .flatMap(loop -> TreeWalk.find(Expression.Call.class, loop))
        .anyMatch(called);
  }
}
