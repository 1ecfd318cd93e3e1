package dev.eoslint.analyzer.rule;

import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.SideWork;
import java.util.List;
import java.util.Optional;

/** Finds the method that says what an effect is for, above the DAO or adapter that makes it. */
public final class BusinessCalls {
  private BusinessCalls() {}

  /**
   * Returns the innermost such method as {@code Type.method}; nothing if the listener makes the
   * call itself.
   */
  public static Optional<String> of(Effect effect) {
    if (intoLibrary(effect).isPresent()) {
      return intoLibrary(effect);
    }
    List<String> methods = methodsOn(effect);
    return methods.stream()
        .filter(method -> !Guess.PLUMBING_CALL.matches(method))
        .reduce((outer, inner) -> inner)
        .or(() -> methods.stream().findFirst());
  }

  /** Returns the same only if the place of the effect does not tell it. */
  public static Optional<String> above(Effect effect) {
    return methodsOn(effect).stream()
        .reduce((outer, inner) -> inner)
        .filter(own -> Guess.PLUMBING_CALL.matches(own) && intoLibrary(effect).isEmpty())
        .flatMap(own -> of(effect).filter(business -> !business.equals(own)));
  }

  /** Returns the method of a jar that the application calls, if the effect happens below it. */
  public static Optional<String> intoLibrary(Effect effect) {
    return effect
        .site()
        .library()
        .flatMap(jar ->
            effect.path().stream()
                .filter(step -> step.site().library().isEmpty())
                .reduce((outer, inner) -> inner))
        .map(CallStep::description)
        .filter(methodsOn(effect)::contains);
  }

  private static List<String> methodsOn(Effect effect) {
    return SideWork.namesOnPath(effect.path(), effect.site()).stream()
        .filter(name ->
            name.contains(".")
                && name.chars()
                    .allMatch(each -> each == '.' || Character.isJavaIdentifierPart(each)))
        .toList();
  }
}
