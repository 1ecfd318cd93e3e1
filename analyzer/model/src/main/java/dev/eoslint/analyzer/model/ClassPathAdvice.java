package dev.eoslint.analyzer.model;

import java.util.function.UnaryOperator;

/**
 * Whether the remedy of a gap advises to have the jars of dependencies read.
 *
 * @param guess the end of that remedy, which says what dependency may hold the code; can be empty
 */
public record ClassPathAdvice(boolean given, String guess) {

  /** The jars are read, or would not help. */
  public static final ClassPathAdvice NONE = new ClassPathAdvice(false, "");

  /** Returns this advice with its text mapped. */
  public ClassPathAdvice mapText(UnaryOperator<String> text) {
    return new ClassPathAdvice(given, text.apply(guess));
  }
}
