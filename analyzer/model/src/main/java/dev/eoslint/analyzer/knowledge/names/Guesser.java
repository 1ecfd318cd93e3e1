package dev.eoslint.analyzer.knowledge.names;

/** Tries guesses for one place in the code, and notes those that fit for {@code eoslint why}. */
@FunctionalInterface
public interface Guesser {
  /** Notes nothing. It serves a question that is about no single place. */
  Guesser SILENT = (guess, name) -> {};

  /** Notes that {@code guess} fits {@code name}. */
  void note(Guess guess, String name);

  /** Returns {@link Guess#matches}. */
  default boolean matches(Guess guess, String name) {
    return noteIf(guess.matches(name), guess, name);
  }

  /** Returns {@link Guess#occursIn}. */
  default boolean occursIn(Guess guess, String name) {
    return noteIf(guess.occursIn(name), guess, name);
  }

  /** Returns {@link Guess#ends}. */
  default boolean ends(Guess guess, String name) {
    return noteIf(guess.ends(name), guess, name);
  }

  private boolean noteIf(boolean fits, Guess guess, String name) {
    if (fits) {
      note(guess, name);
    }
    return fits;
  }
}
