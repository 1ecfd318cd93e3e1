package dev.eoslint.analyzer.dialect.inject;

import dev.eoslint.analyzer.engine.query.CalledNames;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;

/**
 * What may let one thread in at a time, whatever library it comes from: locks of another machine,
 * flags that are set where they were not set, permits, annotations.
 */
public final class Guards {

  private Guards() {}

  /**
   * Returns whether code of one of {@code methods}, or what annotates them, may keep others out.
   */
  public static boolean canKeepOut(List<MethodSymbol> methods) {
    return methods.stream().anyMatch(method -> isAnnotated(method) || takes(method));
  }

  private static boolean isAnnotated(MethodSymbol method) {
    return method
        .annotationsWithOwner()
        .map(Annotation::simpleName)
        .anyMatch(Guess.LOCKING_ANNOTATION::matches);
  }

  private static boolean takes(MethodSymbol method) {
    return CalledNames.in(method.declaration()).stream().anyMatch(Guess.LOCKING_METHOD::matches);
  }
}
