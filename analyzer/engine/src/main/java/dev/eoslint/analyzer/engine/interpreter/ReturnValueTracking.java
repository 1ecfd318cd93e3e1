package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.exception.Exits;
import dev.eoslint.analyzer.engine.state.PossibleConstants;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.HashMap;
import java.util.Map;

/**
 * Decides whether path conditions can track a method's return value into its caller. They can for
 * booleans, and for constants of a small enum that the caller only uses in simple ways such as
 * comparisons. Where they cannot, the result may signal a failure that the caller handles, so
 * {@link ReturnedFailures} drops what is known of that failure.
 */
final class ReturnValueTracking {

  private final Map<Site, Boolean> known = new HashMap<>();

  /** On which return paths the caller's path conditions track the result. */
  enum TrackedPaths {
    /** On all paths. */
    WHOLE {
      @Override
      void leave(Exits exits) {}
    },
    /** On the paths that return a known enum constant. */
    CONSTANTS {
      @Override
      void leave(Exits exits) {
        ReturnedFailures.forgetUntold(exits);
      }
    },
    /** On none. */
    NONE {
      @Override
      void leave(Exits exits) {
        ReturnedFailures.forget(exits);
      }
    };

    /** Forgets the failures that the caller may learn of otherwise. */
    abstract void leave(Exits exits);
  }

  /**
   * Returns how far the result of {@code method} is tracked. Booleans are; enum constants are if
   * the caller only uses them plainly (see {@link ResultUses}).
   *
   * @param call where the method is called
   * @param caller the code that calls it
   */
  TrackedPaths by(MethodSymbol method, Site call, Frame caller) {
    JavaType type = method.returnType();
    return (isOutcome(type) || type.isVariable()) && isUsedPlainly(call, caller)
        ? TrackedPaths.CONSTANTS
        : byUnseen(method);
  }

  /** Returns how far the result of {@code method} is tracked when its caller is unknown. */
  static TrackedPaths byUnseen(MethodSymbol method) {
    return isBoolean(method.returnType()) ? TrackedPaths.WHOLE : TrackedPaths.NONE;
  }

  /**
   * Returns whether the result of the call at {@code part}, or the local variable that is assigned
   * there, is only used plainly (see {@link ResultUses}).
   */
  boolean isUsedPlainly(Site part, Frame code) {
    return known.computeIfAbsent(part, site -> ResultUses.isPlain(site, code.type()));
  }

  private static boolean isBoolean(JavaType type) {
    return type.is("boolean") || type.is("java.lang.Boolean");
  }

  private static boolean isOutcome(JavaType type) {
    return type.arrayDepth() == 0
        && type.symbol().filter(PossibleConstants::areToldApart).isPresent();
  }
}
