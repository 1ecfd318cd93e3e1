package dev.eoslint.analyzer.dialect.spring.bean;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.stream.Stream;

/** Beans that exist under a condition: a profile, a property, a missing other bean. */
public final class ConditionalBeans {

  private ConditionalBeans() {}

  /** Returns whether a condition of Spring decides on whether the code of {@code frame} runs. */
  public static boolean isAround(Frame frame) {
    return frame.entered().stream().anyMatch(ConditionalBeans::isConditional);
  }

  public static boolean isConditional(MethodSymbol method) {
    return conditions(method).findAny().isPresent();
  }

  /** Returns whether nothing but another bean of its type keeps {@code method} from running. */
  static boolean onlyBacksOff(MethodSymbol method) {
    return conditions(method)
        .allMatch(
            condition ->
                condition.simpleName().equals(BackingOff.ON_MISSING_BEAN)
                    && condition.members().isEmpty());
  }

  private static Stream<Annotation> conditions(MethodSymbol method) {
    return method
        .annotationsWithOwner()
        .filter(
            annotation ->
                annotation.simpleName().equals("Profile")
                    || annotation.simpleName().startsWith("Conditional"));
  }
}
