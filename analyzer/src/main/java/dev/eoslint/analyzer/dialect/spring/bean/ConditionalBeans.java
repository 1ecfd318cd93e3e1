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
    return Stream.concat(
            method.declaration().annotations().stream(),
            method.owner().declaration().annotations().stream())
        .map(Annotation::simpleName)
        .anyMatch(name -> name.equals("Profile") || name.startsWith("Conditional"));
  }
}
