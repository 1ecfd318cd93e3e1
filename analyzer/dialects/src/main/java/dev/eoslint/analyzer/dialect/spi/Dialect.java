package dev.eoslint.analyzer.dialect.spi;

import dev.eoslint.analyzer.source.SourceTree;

/**
 * Support for one framework or library.
 *
 * <p>A dialect is stateless and shared between threads. What it learns about a module lives in its
 * {@link DialectSession}.
 */
public interface Dialect {
  /** Returns the words that make files and methods worth analysing for this dialect. */
  default Triggers triggers() {
    return Triggers.NONE;
  }

  /** Returns whether these files of one module start an application of the framework. */
  default boolean launches(SourceTree module) {
    return false;
  }

  /**
   * Starts the analysis of one module.
   *
   * <p>Type names must not be resolved before {@link DialectSession#frameworks()} is called:
   * on-demand imports need the semantics of all dialects.
   */
  DialectSession open(ModuleContext module);
}
