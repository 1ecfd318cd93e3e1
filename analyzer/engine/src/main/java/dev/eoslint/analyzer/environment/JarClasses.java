package dev.eoslint.analyzer.environment;

import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Optional;

/** Tells which configuration classes in jars an application uses. */
@FunctionalInterface
public interface JarClasses {
  JarClasses NONE = type -> Optional.of(false);

  /** Returns whether Spring registers {@code type}; nothing if that is undecided. */
  Optional<Boolean> isRegistered(TypeSymbol type);

  /** Returns whether the conditions on {@code type} are known to hold. */
  default boolean meetsConditions(TypeSymbol type) {
    return false;
  }
}
